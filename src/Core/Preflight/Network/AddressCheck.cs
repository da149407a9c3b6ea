using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has an address that only it has in the cluster, and that it can share the floating IPs.</summary>
internal sealed record AddressCheck() : PreflightCheck("address")
{
    public override Finding Judge(PreflightSubject subject)
    {
        if (ClusterMember.AddressOf(subject.Host, subject.Request) is not { } address)
        {
            return Found(PreflightMessages.None).Fails(PreflightMessages.AddressMissing);
        }

        // Behind NAT, every host can have the same one. With hundreds of hosts, comparing texts spares most of the work.
        var twin = subject.Others.FirstOrDefault(o =>
            o.Facts?.Addresses.Any(a => a.Contains(address, StringComparison.Ordinal)) == true
            && ClusterMember.AddressOf(o, subject.Request) == address
        );
        if (twin is not null)
        {
            return Found(address).Fails(PreflightMessages.AddressShared(subject.Host, twin)) with { Cause = address };
        }

        // A cluster without masters is being restored, which must also be possible in another subnet.
        var existing = subject.Request.Existing;
        var obstacles = subject.SharedIps.Select(s =>
            s.Use.Obstacle(s.Ip, subject.Request.Settings, subject.Host.Name, mayRespond: existing is not null)
        );
        return obstacles.OfType<Message>().FirstOrDefault() is { } obstacle
            ? Found(address).FailsOrWarns(existing?.ControlPlane.Any() != false, obstacle)
            : Found(address);
    }
}
