using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Keeps a gateway that serves every Ingress over HTTP, unless a user has accepted that it redirects to HTTPS instead.</summary>
internal static class PlainIngresses
{
    /// <summary>The risk that users accept to update such a gateway.</summary>
    public const string RiskName = "https-redirect";

    private const int MaxNamed = 50;

    public static string Script => ShellScript.Text("plain-ingresses", ("KUBECTL", KubeadmText.Kubectl));

    /// <exception cref="ConflictException">The user has not accepted the risk, or the Ingresses cannot be read.</exception>
    public static async Task CheckAsync(
        PlannerServices services,
        Cluster cluster,
        ClusterChange change,
        Plan plan,
        CancellationToken cancellationToken
    )
    {
        var before = cluster.Spec.AddOns?.FirstOrDefault(a => a.IsGateway);
        var after = plan.Spec.AddOns?.FirstOrDefault(a => a.IsGateway);
        var appliesAddOn = plan.Stages.Any(s => s.Step == new ApplyAddOn().Key);
        if (
            !appliesAddOn
            || before is not { RedirectsHttp: false }
            || after is not { RedirectsHttp: true }
            || change.Accepted.Contains(RiskName)
        )
        {
            return;
        }

        ClusterMember[] master = [(await services.Running.ReadStateAsync(cluster, cancellationToken)).RespondingMaster(cluster.Spec)];
        var summary = AddOnMessages.ReadIngresses;
        var (_, ingresses, error) = (await services.Members.RunAsync(master, summary, _ => Script, Parse, cancellationToken))[0];
        if ((ingresses ?? throw new ConflictException(error!.Reason)).Length > 0)
        {
            var what = AddOnMessages.IngressesRedirect(ingresses.Take(MaxNamed).Select(InputText.Shown), ingresses.Length);
            AcceptedRisks.Require([new(RiskName, what)], change);
        }

        string[] Parse(ClusterMember node, CommandResult result) =>
            result.Succeeded
                ? result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                : throw new CommandFailedException(node.HostName, summary, result.ExitCode, result.FailureLines);
    }
}
