using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Creates a Service for all <see cref="TestPod"/>s, and with a gateway an Ingress for it.</summary>
internal sealed class CreateTestRoute : IStep
{
    public const string Name = "clusterpanel-test";

    /// <summary>No resolver knows it (RFC 2606), so the route takes no visitors from another.</summary>
    public const string HostName = Name + ".invalid";

    private static readonly ChangeCommand Create = new("create");

    public string Key => "create-test-route";

    public Message Title => TrialMessages.CreateRouteTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Create.Plan(
                TrialMessages.CreateRoute(Name),
                ShellScript.Text(
                    "create-test-route",
                    ("KUBECTL", KubeadmText.Kubectl),
                    ("NAME", Name),
                    ("LABEL", TrialPod.Label),
                    ("PORT", TestPod.Port),
                    ("HOST", Traefik.IsIn(input.Spec) ? HostName : "")
                )
            ),
        ];

    public Task RunAsync(StepContext context) => context.Spec.IsSimulator ? Task.CompletedTask : context.ChangeAsync(Create);
}
