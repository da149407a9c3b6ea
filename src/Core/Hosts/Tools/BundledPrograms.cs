using System.Collections.Concurrent;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Programs for hosts, in one file for each processor. The panel contains them if their script has run before it was published.
/// <c>./package</c> and the Dockerfile build them for both processors, <c>./start</c> for that of its server, if it can.
/// </summary>
internal sealed class BundledPrograms(string folder, string name)
{
    private static readonly Dictionary<string, string> Architectures = new(StringComparer.Ordinal)
    {
        ["x86_64"] = "amd64",
        ["aarch64"] = "arm64",
    };

    private readonly string _folder = Path.Combine(AppContext.BaseDirectory, folder);

    // Many hosts get a file at the same time, and then nobody needs it for months.
    private readonly ConcurrentDictionary<string, WeakReference<byte[]>> _loaded = new();

    /// <summary>The load balancer's program for workers, from <c>build/balancer</c>.</summary>
    public static BundledPrograms Balancer { get; } = new("balancer", "apilb");

    /// <summary>The <see cref="HostTools"/>, from <c>build/tools</c>.</summary>
    public static BundledPrograms Tools { get; } = new("tools", "tools");

    /// <summary>keepalived for the floating IP, also from <c>build/tools</c>.</summary>
    public static BundledPrograms Keepalived { get; } = new("tools", "keepalived");

    /// <summary>True if this panel has the file for at least one processor.</summary>
    public bool IsInPanel => Architectures.Keys.Any(machine => File.Exists(PathFor(machine)));

    /// <summary>The architecture of a processor for which the programs can be built, such as <c>arm64</c>. Null for others.</summary>
    /// <param name="machine">The host's processor, as <c>uname -m</c> prints it.</param>
    public static string? ArchitectureOf(string machine) => Architectures.GetValueOrDefault(machine);

    /// <summary>True if this panel has the file for the host's processor.</summary>
    public bool IsInPanelFor(HostFacts facts) => MachineOf(facts) is { } machine && File.Exists(PathFor(machine));

    /// <summary>True if this panel lacks the file for the host's processor, but its script can build it.</summary>
    public bool IsUnbuiltFor(HostFacts facts) => MachineOf(facts) is not null && !IsInPanelFor(facts);

    /// <summary>The file, compressed by gzip, or null if this panel has none for such a host.</summary>
    /// <param name="machine">The host's processor, as <c>uname -m</c> prints it.</param>
    public byte[]? For(string machine)
    {
        if (!Architectures.ContainsKey(machine))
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

    private static string? MachineOf(HostFacts facts) =>
        Architectures.Keys.FirstOrDefault(machine => Architectures[machine] == facts.Architecture);

    private string PathFor(string machine) => Path.Combine(_folder, $"{name}-{machine}.gz");
}
