using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts a containerd for kubelet on a node that still uses Docker: the node's own, or else the package's.</summary>
internal sealed class AddContainerd : IStep
{
    private static readonly CheckCommand Runs = new("containerd");
    private static readonly BackgroundCommand Add = new("add-containerd");

    public string Key => "add-containerd";

    public Message Title => RuntimeChangeMessages.AddContainerdTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.ConfigureNodes;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var runtime = ContainerRuntimes.Of(RuntimeKind.Containerd);
        var state = InstallContainerRuntime.StateScript(runtime, input);
        var add = ShellScript.Text(
            "add-containerd",
            ("MARK", runtime.Mark()),
            ("INSTALL", runtime.Install(input)),
            ("RECONFIGURE", Containerd.Reconfigure(input.Spec.CgroupDriver)),
            ("UNDO", ShellScript.Text("restore-containerd-settings")),
            ("UNPACK_CRICTL", InstallKubernetes.UnpackCrictl(input.Package)),
            ("BIN", HostDirectories.Unpacked(input.Package) + "/bin")
        );
        return
        [
            Runs.Plan(HostStepMessages.CheckRuntime(runtime), ShellScript.Text("containerd-added", ("STATE", state))),
            Add.Plan(RuntimeChangeMessages.AddContainerd, add, minutes: 5),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(Runs, Add);
}
