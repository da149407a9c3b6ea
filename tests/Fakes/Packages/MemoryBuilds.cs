using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Builds that never run, and sources that have the versions of a test.</summary>
public sealed class MemoryBuilds : IBuilds, IPackageSourceStore, ISourceProbe
{
    public IReadOnlyList<Build> All { get; set; } = [];

    public List<BuildOrder> Orders { get; } = [];

    public PackageSources Sources { get; set; } = new();

    /// <summary>Null if the sources are unreachable.</summary>
    public IReadOnlyList<KubernetesVersion>? Versions { get; set; }

    /// <summary>What a look-up finds of the other parts.</summary>
    public IReadOnlyList<SeenVersion> Patches { get; set; } = [];

    public IReadOnlyList<SeenVersion> LookedUp { get; private set; } = [];

    public int Contacts { get; private set; }

    public IReadOnlyList<Build> List() => All;

    public Build Add(Build build, BuildOrder order)
    {
        Orders.Add(order);
        All = [.. All, build];
        return build;
    }

    public void Retry(Build build) => throw new NotSupportedException();

    public void Delete(Guid id) => All = [.. All.Where(b => b.Id != id)];

    public Task<PackageSources> ReadAsync(CancellationToken cancellationToken) => Task.FromResult(Sources);

    public Task SaveAsync(PackageSources sources, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(Sources = sources);

    public Task<IReadOnlyList<SeenVersion>> ReadLookedUpAsync(CancellationToken cancellationToken) => Task.FromResult(LookedUp);

    public Task SaveLookedUpAsync(IReadOnlyList<SeenVersion> versions, CancellationToken cancellationToken) =>
        Task.FromResult(LookedUp = versions);

    public Task<IReadOnlyList<SeenVersion>> PatchesAsync(PackageSources sources, CancellationToken cancellationToken) =>
        Task.FromResult(Patches);

    public void Validate(PackageSources sources) { }

    public Task<IReadOnlyList<SourceTest>> TestAsync(PackageSources sources, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IReadOnlyList<KubernetesVersion>> VersionsAsync(PackageSources sources, CancellationToken cancellationToken)
    {
        Contacts++;
        return Task.FromResult(Versions ?? throw new ConflictException("dl.k8s.io cannot be reached."));
    }
}
