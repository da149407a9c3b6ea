using System.Globalization;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the network between the hosts passes packets of the size that their interfaces send.</summary>
internal sealed class MtuCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Mtu;

    public Message Title => PreflightMessages.MtuCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var address = ClusterMember.AddressOf(subject.Host, subject.Request);
        var own = ClusterMember.AddressesOf(subject.Facts).Where(a => a.Address == address).Select(a => a.Interface).FirstOrDefault();
        var mtu = own is null ? 0 : subject.Facts.Mtu.GetValueOrDefault(own);
        return subject.Network.PathMtu is > 0 and var path
            ? new(Verdict.Warning, path.ToString(CultureInfo.InvariantCulture), PreflightMessages.MtuTooLarge(own ?? "", mtu, path))
            : new(Verdict.Ok, mtu == 0 ? "unknown" : mtu.ToString(CultureInfo.InvariantCulture)) { IsChecked = mtu != 0 };
    }
}
