using System.Security.Cryptography;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Lets a master share the floating IP with the others.</summary>
internal sealed class InstallFloatingIp : IStep
{
    public static readonly ReadCommand Responds = new("responds");
    private static readonly ReadCommand<string[]> Program = new("program", line => line.Split(' '));
    private static readonly ChangeCommand InstallProgram = new("install-program");
    private static readonly CheckCommand IsInstalled = new("installed");
    private static readonly ChangeCommand Install = new("install");

    public static Wait ForTheApi { get; } = new(FloatingIpMessages.ApiAtAddress, TimeSpan.FromMinutes(1), FloatingIpMessages.NoResponse);

    public string Key => "floating-ip";

    public Message Title => FloatingIpMessages.InstallTitle;

    public static PlannedCommand PlanResponds(ClusterSpec spec) =>
        Responds.Plan(FloatingIpMessages.AskApi, ShellScript.Text("floating-ip-responds", ("PORT", spec.ApiServerPort)), minutes: 0.25);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (spec, files) = (input.Spec, Keepalived.Files(input.Spec, target));
        return
        [
            IsInstalled.Plan(FloatingIpMessages.CheckUnit, ShellScript.Text("floating-ip-state", ("FILES", files))),
            CheckFloatingIp.PlanUse(spec, target),
            Program.Plan(FloatingIpMessages.CheckProgram, ShellScript.Text("keepalived-state")),
            InstallProgram.Plan(
                FloatingIpMessages.InstallProgram,
                ShellScript.Text("install-keepalived"),
                minutes: 5,
                input: FloatingIpMessages.ProgramInput
            ),
            Install.Plan(
                FloatingIpMessages.StartUnit(spec.FloatingIp!, spec.ControlPlane.Select(m => m.HostName)),
                ShellScript.Text("install-floating-ip", ("FILES", files), ("ADDRESS", spec.FloatingIp!))
            ),
            PlanResponds(spec),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        // A restore can choose masters in another subnet.
        if (!await context.HoldsAsync(IsInstalled))
        {
            await CheckFloatingIp.RequireAsync(context, mayRespond: true);
        }

        var present = await context.ReadAsync(Program);
        if (
            BundledPrograms.Keepalived.For(present[0]) is { } program
            && Convert.ToHexStringLower(SHA256.HashData(program)) != present.ElementAtOrDefault(1)
        )
        {
            await context.ChangeAsync(InstallProgram, input: program);
        }

        await context.EnsureAsync(IsInstalled, Install);
        await context.UntilAsync(ForTheApi, Responds);
    }
}
