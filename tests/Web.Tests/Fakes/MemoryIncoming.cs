using System.Collections.Concurrent;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Web.Tests.Fakes;

/// <summary>Incomplete packages in memory. Nothing downloads them.</summary>
public sealed class MemoryIncoming : IIncomingPackages
{
    public ConcurrentDictionary<Guid, IncomingPackage> Packages { get; } = new();

    public IReadOnlyList<IncomingPackage> List() => [.. Packages.Values.OrderBy(p => p.FileName, StringComparer.Ordinal)];

    public IncomingPackage? Find(Guid id) => Packages.GetValueOrDefault(id);

    public IncomingPackage Begin(IncomingPackage package, PackageAddress? address) => Packages[package.Id] = package;

    public void Resume(Guid id) => Packages[id] = Packages[id] with { IsStopped = false, Problem = null };

    public Task<IncomingPackage> AppendAsync(Guid id, long offset, Stream content, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public string PathOf(IncomingPackage package) => $"/packages/{package.FileName}";

    public void Complete(IncomingPackage package) => Delete(package.Id);

    public void Stop(IncomingPackage package, Message problem, bool keepContent) =>
        Packages[package.Id] = package with { IsStopped = true, Problem = problem.English };

    public void Delete(Guid id) => Packages.TryRemove(id, out _);
}
