using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has an address that only it has in the cluster.</summary>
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
        return twin is null
            ? Found(address)
            : Found(address).Fails(PreflightMessages.AddressShared(subject.Host, twin)) with
            {
                Cause = address,
            };
    }
}
