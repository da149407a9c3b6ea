using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Steps;

/// <summary>Installs the load balancer for the API server's virtual IP on a worker, before the worker joins through it.</summary>
internal sealed class InstallLoadBalancer : IStep
{
    public static readonly ReadCommand CheckVip = new("vip-ready");
    private static readonly CheckCommand IsInstalled = new("installed");
    private static readonly ChangeCommand Install = new("install");
    private static readonly CheckCommand HasProgram = new("program");
    private static readonly ChangeCommand StartProgram = new("start-program");

    public string Key => "load-balancer";

    public Message Title => HostStepMessages.InstallLoadBalancerTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            JoinCommands.PlanCa,
            IsInstalled.Plan(
                HostStepMessages.CheckLoadBalancer,
                ShellScript.Text(
                    "load-balancer-installed",
                    ("SCRIPT_HASH", ApiLoadBalancer.ScriptHash),
                    ("UNIT_HASH", ApiLoadBalancer.UnitHash),
                    ("CA_IS_THE_CLUSTERS", ApiLoadBalancer.CaIsTheClusters),
                    ("CONFIGURATION", ApiLoadBalancer.Configuration(input.Spec, target).TrimEnd('\n'))
                )
            ),
            Install.Plan(
                HostStepMessages.StartLoadBalancer(input.Spec, target),
                ShellScript.Text(
                    "install-load-balancer",
                    ("HAS_JOINED", StartNodeServices.HasJoined),
                    ("NOT_JOINED", HostStepMessages.NotJoined),
                    ("CONFIGURATION", ApiLoadBalancer.Configuration(input.Spec, target).TrimEnd('\n')),
                    ("UNIT", ApiLoadBalancer.UnitText.TrimEnd('\n'))
                ),
                input: HostStepMessages.CaCertificateInput
            ),
            .. BundledPrograms.Balancer.IsInPanel ? ProgramCommands : [],
            PlanVipCheck(input.Spec),
        ];

    private static PlannedCommand[] ProgramCommands { get; } =
    [
        HasProgram.Plan(
            HostStepMessages.CheckBalancerProgram,
            ShellScript.Text(
                "balancer-program-state",
                ("PROGRAM", ApiLoadBalancer.ProgramPath),
                ("VERSION", ApiLoadBalancer.ProgramVersion)
            )
        ),
        StartProgram.Plan(
            HostStepMessages.StartBalancerProgram,
            ShellScript.Text(
                "start-balancer-program",
                ("VERSION", ApiLoadBalancer.ProgramVersion),
                ("NOT_RUNNING", HostStepMessages.BalancerProgramDoesNotRun)
            ),
            minutes: 10,
            input: HostStepMessages.BalancerProgramInput
        ),
    ];

    /// <summary>The wait for <see cref="PlanVipCheck"/>.</summary>
    public static Wait ForTheVip { get; } =
        new(HostStepMessages.ApiServerThroughVip, TimeSpan.FromMinutes(1), HostStepMessages.VipDoesNotRespond);

    /// <summary>
    /// Checks the API server through the virtual IP of the worker on which it runs. Like the load balancer, it accepts a master that
    /// forbids anonymous requests, because a worker that has not joined has no certificate.
    /// </summary>
    public static PlannedCommand PlanVipCheck(ClusterSpec spec) =>
        CheckVip.Plan(
            HostStepMessages.CheckVip(spec),
            ShellScript.Text("vip-ready", ("CA", ApiLoadBalancer.CaPath), ("VIP", spec.VirtualIp), ("PORT", spec.ApiServerPort)),
            minutes: 0.25
        );

    public async Task RunAsync(StepContext context)
    {
        if (!await context.HoldsAsync(IsInstalled))
        {
            var master = await context.HealthyControlPlaneAsync();
            await context.ChangeAsync(Install, input: Encoding.ASCII.GetBytes(await ClusterCa.ReadAsync(context, master)));
        }

        // The plan of a panel without the program has no such commands.
        if (context.HasCommand(HasProgram) && await context.WhyNotAsync(HasProgram) is { } machine)
        {
            if (BundledPrograms.Balancer.For(machine) is { } program)
            {
                await context.ChangeAsync(StartProgram, input: program);
            }
            else if (BundledPrograms.ArchitectureOf(machine) is { } architecture)
            {
                await context.SayAsync(ToolMessages.BalancerNotBuilt(architecture));
            }
        }

        await context.UntilAsync(ForTheVip, CheckVip);
    }
}
