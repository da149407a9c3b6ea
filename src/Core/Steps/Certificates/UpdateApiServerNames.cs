using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The names of the cluster in its API servers' certificates: <c>certSANs</c> in kubeadm's ConfigMap, which joins, upgrades and renewals
/// read. The arguments are the previous additional names, which it removes. Names that others have added stay.
/// </summary>
internal sealed class UpdateApiServerNames : IStep<IReadOnlyList<string>>
{
    private static readonly CheckCommand HasNames = new("names");
    private static readonly ChangeCommand WriteNames = new("write-names");

    public string Key => "api-server-names";

    public Message Title => CertificateStepMessages.UpdateApiServerNamesTitle;

    public IReadOnlyList<string> DefaultArguments(PlanInput input) => [];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<string> arguments)
    {
        var names = MasterCertificates.Sans(input.Spec).ToList();
        var removed = arguments.Except(names).ToList();
        return
        [
            ApiReady.Plan(input.Spec),
            HasNames.Plan(
                CertificateStepMessages.CheckApiServerNames,
                ShellScript.Text(
                    "api-server-names-state",
                    ("READ", MasterFiles.PlanSans.Script),
                    ("WANTED", ShellNames(names)),
                    ("GONE", ShellNames(removed))
                )
            ),
            WriteNames.Plan(
                CertificateStepMessages.WriteApiServerNames(names, removed),
                ShellScript.Text("write-api-server-names", ("WANTED", string.Join(' ', names)), ("GONE", string.Join(' ', removed)))
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);
        await context.EnsureAsync(HasNames, WriteNames);
    }

    private static string ShellNames(IEnumerable<string> names) => string.Join(' ', names.Select(n => $"'{n}'"));
}
