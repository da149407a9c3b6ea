using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Web.Tests.Fakes;

/// <summary>Builds that never run, and sources that have the versions of a test.</summary>
public sealed class MemoryBuilds : IBuilds, IPackageSourceStore, ISourceProbe
{
    public IReadOnlyList<Build> All { get; set; } = [];

    public List<BuildOrder> Orders { get; } = [];

    public PackageSources Sources { get; set; } = new();

    /// <summary>Null if the sources are unreachable.</summary>
    public IReadOnlyList<KubernetesVersion>? Versions { get; set; }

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

    public void Validate(PackageSources sources) { }

    public Task<IReadOnlyList<SourceTest>> TestAsync(PackageSources sources, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IReadOnlyList<KubernetesVersion>> VersionsAsync(PackageSources sources, CancellationToken cancellationToken)
    {
        Contacts++;
        return Task.FromResult(Versions ?? throw new ConflictException("dl.k8s.io cannot be reached."));
    }
}
