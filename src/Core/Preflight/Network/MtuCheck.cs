using System.Globalization;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the network between the hosts passes packets of the size that their interfaces send.</summary>
internal sealed record MtuCheck() : PreflightCheck("mtu")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var address = ClusterMember.AddressOf(subject.Host, subject.Request);
        var own = ClusterMember.AddressesOf(subject.Facts).Where(a => a.Address == address).Select(a => a.Interface).FirstOrDefault();
        var mtu = own is null ? 0 : subject.Facts.Mtu.GetValueOrDefault(own);
        return subject.Network.PathMtu is > 0 and var path
                ? Found(path.ToString(CultureInfo.InvariantCulture)).Warns(PreflightMessages.MtuTooLarge(own ?? "", mtu, path))
            : mtu == 0 ? Skipped(PreflightMessages.Unknown)
            : Found(mtu.ToString(CultureInfo.InvariantCulture));
    }
}
