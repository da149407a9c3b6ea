using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Announces that the deployment adds a route to Services on a host without a default route.</summary>
internal sealed record DefaultRouteCheck() : PreflightCheck("default-route")
{
    public override Finding Judge(PreflightSubject subject) =>
        subject.Facts.DefaultInterface.Length > 0
            ? Found(subject.Facts.DefaultInterface)
            : Found(PreflightMessages.None).Warns(PreflightMessages.DefaultRouteMissing);
}
