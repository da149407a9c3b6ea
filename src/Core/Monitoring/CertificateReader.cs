using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Reads a cluster's certificates from its hosts without changing anything. Every viewer of a cluster can request this, so requests at
/// about the same time share one read.
/// </summary>
public sealed class CertificateReader(MemberReader reader, IDeploymentStore deployments, ClusterViews views, TimeProvider time)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    // Components that sign a certificate for themselves when they start: https://github.com/kubernetes/kubernetes/issues/86552
    private static readonly (int Port, string Name, Message What)[] InMemory =
    [
        (10257, "localhost", MonitoringMessages.ControllerManagerInMemory),
        (10259, "localhost", MonitoringMessages.SchedulerInMemory),
    ];

    private readonly Dictionary<Guid, (DateTimeOffset Began, Task<ClusterCertificates> Result)> _reads = [];

    /// <summary>Returns the current certificates, at most a few seconds old, and stores them in the cluster's view.</summary>
    public async Task<ClusterCertificates> ReadAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        // A deployment may have replaced certificates that were read before its end.
        var changed = await deployments.FindCurrentAsync(cluster.Id, cancellationToken) is { EndedAt: { } ended }
            ? ended
            : DateTimeOffset.MinValue;
        Task<ClusterCertificates> result;
        lock (_reads)
        {
            if (!_reads.TryGetValue(cluster.Id, out var read) || read.Began < changed || !IsFresh(read.Result))
            {
                foreach (var old in _reads.Where(l => !IsFresh(l.Value.Result)).Select(l => l.Key).ToList())
                {
                    _reads.Remove(old);
                }

                // Not canceled with the first request, because others can wait for the same result.
                _reads[cluster.Id] = read = (
                    time.GetUtcNow(),
                    Task.Run(() => ReadNowAsync(cluster, CancellationToken.None), CancellationToken.None)
                );
            }

            result = read.Result;
        }

        return await result.WaitAsync(cancellationToken);
    }

    /// <summary>Lets the next request read again, because a certificate of the cluster has changed.</summary>
    public void Outdate(Guid clusterId)
    {
        lock (_reads)
        {
            _reads.Remove(clusterId);
        }
    }

    private bool IsFresh(Task<ClusterCertificates> read) =>
        !read.IsCompleted || (read.IsCompletedSuccessfully && time.GetUtcNow() - read.Result.ReadAt < MaxAge);

    private async Task<ClusterCertificates> ReadNowAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var results = await reader.ReadAllAsync(
            cluster.Spec.Members,
            (member, session) => ReadAsync(cluster.Spec, member, session, cancellationToken),
            cancellationToken
        );
        var certificates = new ClusterCertificates(
            [.. results.SelectMany(a => a.Answer ?? [])],
            [.. results.Where(a => a.Error is not null).Select(a => (a.Member, a.Error!.Reason))],
            time.GetUtcNow()
        );

        // A warning must not end just because its host is unreachable.
        var earlier = (views.Of(cluster.Id).Certificates?.All ?? []).Where(c =>
            certificates.Unreachable.Any(u => u.Host.HostId == c.HostId)
        );
        var known = earlier.ToList() is [_, ..] kept ? certificates with { All = [.. certificates.All, .. kept] } : certificates;
        views.Set(cluster.Id, v => v with { Certificates = known });
        return certificates;
    }

    private async Task<IReadOnlyList<NodeCertificate>> ReadAsync(
        ClusterSpec spec,
        ClusterMember member,
        IHostSession session,
        CancellationToken cancellationToken
    )
    {
        var result = await session.RunAsync(
            new HostCommand(MonitoringMessages.ReadCertificates, CertificateScript.Text, Timeout),
            cancellationToken
        );
        var certificates = CertificateScript.Parse(member, result, time.GetUtcNow(), spec).ToList();
        if (member.Role == NodeRole.ControlPlane)
        {
            (int Port, string Name, Message What)[] served =
            [
                (spec.ApiServerPort, "apiserver-loopback-client", MonitoringMessages.ApiServerInMemory(spec.ApiServerPort)),
                .. InMemory,
            ];
            foreach (var (port, name, what) in served)
            {
                using var certificate = await ReadServedAsync(session, port, name, cancellationToken);
                if (certificate is not null)
                {
                    certificates.Add(CertificateScript.Of(member, what.English, true, certificate, result.Redactor) with { Place = what });
                }
            }
        }

        return certificates;
    }

    private async Task<X509Certificate2?> ReadServedAsync(IHostSession session, int port, string name, CancellationToken cancellationToken)
    {
        const string Address = "127.0.0.1";
        try
        {
            await using var forward = await session.ForwardAsync(Address, port, cancellationToken);
            return await ServedCertificate.ReadAsync(forward, name, time, cancellationToken);
        }
        catch (ForwardingForbiddenException)
        {
            var result = await session.RunAsync(
                new HostCommand(MonitoringMessages.ReadCertificates, ServedCertificate.Script, Timeout)
                {
                    Input = ServedCertificate.Input(Address, port, name),
                },
                cancellationToken
            );

            // Without openssl there, the certificates in files are still worth showing.
            return result.Succeeded ? ServedCertificate.Parse(session.Host.Name, result) : null;
        }
    }
}
