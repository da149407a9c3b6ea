using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>A request for the cluster blue with masters h1 to h3 and workers h4 and h5.</summary>
internal sealed class ClusterSpecBench
{
    public List<Host> Hosts { get; } = [.. Enumerable.Range(1, 5).Select(Samples.Host)];

    public ClusterRequest Request { get; } =
        new()
        {
            ClusterId = Samples.ClusterId,
            Name = "blue",
            PackageId = Samples.PackageId,
            MasterHostIds = [Samples.HostId(1), Samples.HostId(2), Samples.HostId(3)],
            WorkerHostIds = [Samples.HostId(4), Samples.HostId(5)],
        };

    /// <summary>The spec of the request, with the sample package. Another cluster has the name "taken".</summary>
    public ClusterSpec Build() => ClusterSpecBuilder.Build(Request, Hosts, Samples.Package(), ["taken"]);

    /// <summary>Checks that the request is refused, with errors for exactly these fields.</summary>
    public void Fails(params string[] fields) => FailsWith(Samples.Package(), fields);

    public void FailsWith(OfflinePackage? package, params string[] fields)
    {
        var e = Assert.Throws<InvalidInputException>(() => ClusterSpecBuilder.Build(Request, Hosts, package, ["taken"]));

        Assert.Equal(fields.Order(), e.Errors.Select(x => x.Field).Distinct().Order());
        Assert.All(e.Errors, x => Assert.EndsWith(".", x.Message.English.TrimEnd(')')));
    }

    /// <summary>Changes the facts of a host.</summary>
    public void Facts(int host, Func<HostFacts, HostFacts> change) => Hosts[host - 1].Facts = change(Hosts[host - 1].Facts!);
}
