using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>The part of hardening that no configuration has: the modes of files, and logind's patience at a shutdown.</summary>
internal sealed class HardenHost : IStep
{
    private static readonly CheckCommand IsHardened = new("files");
    private static readonly ChangeCommand Harden = new("harden");

    public string Key => "harden-host";

    public Message Title => HardeningMessages.HardenTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var delay = ("DELAY", HardenedSettings.DelaysShutdown(input.Spec) ? $"{HardenedSettings.ShutdownSeconds}" : "");
        return
        [
            IsHardened.Plan(HardeningMessages.CheckFiles, ShellScript.Text("hardened-files-state", delay)),
            Harden.Plan(HardeningMessages.ProtectFiles, ShellScript.Text("harden-files", delay)),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsHardened, Harden);
}
