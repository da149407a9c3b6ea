using System.Collections.Concurrent;

namespace ClusterPanel.Core.LoadBalancing;

/// <summary>
/// The load balancer's program for workers. The panel contains it if <c>build/balancer</c> has run before the panel was published, as
/// <c>./package</c>, <c>./start --lab</c> and the Dockerfile do.
/// </summary>
internal static class BalancerProgram
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "balancer");

    // Many workers get the program at the same time, and then nobody needs it for months.
    private static readonly ConcurrentDictionary<string, WeakReference<byte[]>> Loaded = new();

    /// <summary>True if this panel contains the program.</summary>
    public static bool Exists => Directory.Exists(Folder);

    /// <summary>The program, compressed by gzip, or null if this panel has none for such a host.</summary>
    /// <param name="machine">The host's processor, as <c>uname -m</c> prints it.</param>
    public static byte[]? For(string machine)
    {
        if (machine is not ("x86_64" or "aarch64"))
        {
            return null;
        }

        if (Loaded.TryGetValue(machine, out var loaded) && loaded.TryGetTarget(out var program))
        {
            return program;
        }

        var path = Path.Combine(Folder, $"apilb-{machine}.gz");
        if (!File.Exists(path))
        {
            return null;
        }

        program = File.ReadAllBytes(path);
        Loaded[machine] = new(program);
        return program;
    }
}
