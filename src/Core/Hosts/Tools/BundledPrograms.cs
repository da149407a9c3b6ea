using System.Collections.Concurrent;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Programs for hosts, in one file for each processor. The panel contains them if their script has run before it was published, as
/// <c>./package</c>, <c>./start --lab</c> and the Dockerfile ensure.
/// </summary>
internal sealed class BundledPrograms(string folder, string name)
{
    private readonly string _folder = Path.Combine(AppContext.BaseDirectory, folder);

    // Many hosts get a file at the same time, and then nobody needs it for months.
    private readonly ConcurrentDictionary<string, WeakReference<byte[]>> _loaded = new();

    /// <summary>The load balancer's program for workers, from <c>build/balancer</c>.</summary>
    public static BundledPrograms Balancer { get; } = new("balancer", "apilb");

    /// <summary>The <see cref="HostTools"/>, from <c>build/tools</c>.</summary>
    public static BundledPrograms Tools { get; } = new("tools", "tools");

    /// <summary>keepalived for the floating IP, also from <c>build/tools</c>.</summary>
    public static BundledPrograms Keepalived { get; } = new("tools", "keepalived");

    public bool IsInPanel => File.Exists(PathFor("x86_64"));

    /// <summary>The file, compressed by gzip, or null if this panel has none for such a host.</summary>
    /// <param name="machine">The host's processor, as <c>uname -m</c> prints it.</param>
    public byte[]? For(string machine)
    {
        if (machine is not ("x86_64" or "aarch64"))
        {
            return null;
        }

        if (_loaded.TryGetValue(machine, out var loaded) && loaded.TryGetTarget(out var file))
        {
            return file;
        }

        var path = PathFor(machine);
        if (!File.Exists(path))
        {
            return null;
        }

        file = File.ReadAllBytes(path);
        _loaded[machine] = new(file);
        return file;
    }

    private string PathFor(string machine) => Path.Combine(_folder, $"{name}-{machine}.gz");
}
