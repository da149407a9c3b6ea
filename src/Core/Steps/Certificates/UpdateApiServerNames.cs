using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// The names of the cluster in its API servers' certificates: <c>certSANs</c> in kubeadm's ConfigMap, which joins, upgrades and renewals
/// read. The arguments are the previous additional names, which it removes. Names that others have added stay.
/// </summary>
public sealed class UpdateApiServerNames : IStep<IReadOnlyList<string>>
{
    private const string Right = "right";

    /// <inheritdoc/>
    public string Key => "api-server-names";

    /// <inheritdoc/>
    public Message Title => CertificateStepMessages.UpdateApiServerNamesTitle;

    /// <inheritdoc/>
    public IReadOnlyList<string> DefaultArguments(PlanInput input) => [];

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<string> arguments)
    {
        var names = MasterCertificates.Sans(input.Spec).ToList();
        var removed = arguments.Except(names).ToList();
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort, onControlPlane: false),
            PlannedCommand.Read(
                "names",
                CertificateStepMessages.CheckApiServerNames,
                ShellScript.Text(
                    "api-server-names-state",
                    ("READ", MasterFiles.Sans.Script),
                    ("WANTED", ShellNames(names)),
                    ("GONE", ShellNames(removed))
                )
            ),
            PlannedCommand.Change(
                "write-names",
                CertificateStepMessages.WriteApiServerNames(names, removed),
                ShellScript.Text("write-api-server-names", ("WANTED", string.Join(' ', names)), ("GONE", string.Join(' ', removed)))
            ),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Key, cancellationToken);
        await CheckChangeVerify.RunAsync(context, "names", Right, "write-names", cancellationToken);
    }

    private static string ShellNames(IEnumerable<string> names) => string.Join(' ', names.Select(n => $"'{n}'"));
}
