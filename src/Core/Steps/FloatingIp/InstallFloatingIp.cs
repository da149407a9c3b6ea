using System.Security.Cryptography;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Lets a node share an address with the others.</summary>
internal sealed class InstallFloatingIp(SharedIp ip) : IStep
{
    public static readonly ReadCommand Responds = new("responds");
    private static readonly ReadCommand<string[]> Program = new("program", line => line.Split(' '));
    private static readonly ChangeCommand InstallProgram = new("install-program");
    private static readonly CheckCommand IsInstalled = new("installed");
    private static readonly ChangeCommand Install = new("install");

    public static Wait ForAResponse { get; } =
        new(FloatingIpMessages.ResponseAtAddress, TimeSpan.FromMinutes(1), FloatingIpMessages.NoResponse);

    public string Key => ip.Name;

    public Message Title => FloatingIpMessages.InstallTitle(ip.Text);

    public static PlannedCommand PlanResponds(SharedIp ip, ClusterSpec spec) =>
        ip == SharedIp.Api
            ? Responds.Plan(
                FloatingIpMessages.AskApi,
                ShellScript.Text("floating-ip-responds", ("PORT", spec.ApiServerPort)),
                minutes: 0.25
            )
            : Responds.Plan(
                FloatingIpMessages.AskGateway,
                ShellScript.Text("gateway-ip-responds", ("PORT", Traefik.PingPort)),
                minutes: 0.25
            );

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var (spec, files) = (input.Spec, Keepalived.Files(ip, input.Spec, target));
        return
        [
            IsInstalled.Plan(FloatingIpMessages.CheckUnit(ip.Unit), ShellScript.Text("floating-ip-state", ("FILES", files))),
            CheckFloatingIp.PlanUse(ip, spec, target),
            Program.Plan(FloatingIpMessages.CheckProgram, ShellScript.Text("keepalived-state")),
            InstallProgram.Plan(
                FloatingIpMessages.InstallProgram,
                ShellScript.Text("install-keepalived"),
                minutes: 5,
                input: FloatingIpMessages.ProgramInput
            ),
            Install.Plan(
                FloatingIpMessages.StartUnit(ip.AddressIn(spec)!, ip.NodesIn(spec).Select(m => m.HostName)),
                ShellScript.Text("install-floating-ip", ("FILES", files), ("ADDRESS", ip.AddressIn(spec)!))
            ),
            PlanResponds(ip, spec),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        // A restore can choose masters in another subnet, and another machine can have got the address since the plan was made.
        if (!await context.HoldsAsync(IsInstalled))
        {
            await new CheckFloatingIp(ip).RunInClusterAsync(context);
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
        await context.UntilAsync(ForAResponse, Responds);
    }
}
