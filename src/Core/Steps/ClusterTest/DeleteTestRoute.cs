using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Deletes the objects of <see cref="CreateTestRoute"/>.</summary>
internal sealed class DeleteTestRoute : IStep
{
    private static readonly ChangeCommand Delete = new("delete");

    public string Key => "delete-test-route";

    public Message Title => TrialMessages.DeleteRouteTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [Delete.Plan(Title, $"{KubeadmText.Kubectl} -n kube-system delete ingress,service {CreateTestRoute.Name} --ignore-not-found")];

    public Task RunAsync(StepContext context) => context.Spec.IsSimulator ? Task.CompletedTask : context.ChangeAsync(Delete);
}
