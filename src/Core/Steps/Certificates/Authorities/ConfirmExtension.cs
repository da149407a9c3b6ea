using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>Puts the new end of the CAs into the deployment's result, with what their owner must still do.</summary>
internal sealed class ConfirmExtension : IStep<ConfirmExtension.Before>
{
    public string Key => "confirm-extension";

    public Message Title => AuthorityMessages.ConfirmTitle;

    public Before DefaultArguments(PlanInput input) => new(DateTime.UnixEpoch);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, Before arguments) =>
        [AuthorityCopies.PlanAuthorities];

    public async Task RunAsync(StepContext context)
    {
        var authorities = await AuthorityCopies.AuthoritiesOfAsync(context, context.Target);
        var certificates = HostAnswer.Read(context.Target.HostName, AuthorityMessages.Copies, () => CertificateBundle.Read(authorities));
        var duties = AuthorityMessages.Duties(context.Arguments<Before>().End, context.Time.GetUtcNow());
        context.Remark(AuthorityMessages.Extended(certificates[0].NotAfter.ToUniversalTime()) + " " + duties);
    }

    /// <param name="End">The end of the cluster's CA before the extension, in UTC.</param>
    internal sealed record Before(DateTime End);
}
