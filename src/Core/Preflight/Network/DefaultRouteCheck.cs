using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Announces that the deployment adds a route to Services on a host without a default route.</summary>
internal sealed class DefaultRouteCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.DefaultRoute;

    public Message Title => PreflightMessages.DefaultRouteCheckTitle;

    public CheckResult Judge(PreflightSubject subject) =>
        subject.Facts.DefaultInterface.Length > 0
            ? new(Verdict.Ok, subject.Facts.DefaultInterface)
            : new(Verdict.Warning, "none", PreflightMessages.DefaultRouteMissing);
}
