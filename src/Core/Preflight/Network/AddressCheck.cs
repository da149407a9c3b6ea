using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the host has an address that only it has in the cluster.</summary>
internal sealed class AddressCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Address;

    public Message Title => PreflightMessages.AddressCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        if (ClusterMember.AddressOf(subject.Host, subject.Request) is not { } address)
        {
            return new(Verdict.Failed, "none", PreflightMessages.AddressMissing);
        }

        // Behind NAT, every host can have the same one. With hundreds of hosts, comparing texts spares most of the work.
        var twin = subject.Others.FirstOrDefault(o =>
            o.Facts?.Addresses.Any(a => a.Contains(address, StringComparison.Ordinal)) == true
            && ClusterMember.AddressOf(o, subject.Request) == address
        );
        return twin is null
            ? new(Verdict.Ok, address)
            : new(Verdict.Failed, address, PreflightMessages.AddressShared(subject.Host, twin)) { SharedFix = address };
    }
}
