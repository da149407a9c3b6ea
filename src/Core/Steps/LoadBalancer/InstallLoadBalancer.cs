using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Steps;

/// <summary>Installs the load balancer for the API server's virtual IP on a worker, before the worker joins through it.</summary>
public sealed class InstallLoadBalancer : IStep
{
    /// <inheritdoc/>
    public string Key => "load-balancer";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.InstallLoadBalancerTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            JoinCommands.CaCertificate,
            PlannedCommand.Read(
                "installed",
                HostStepMessages.CheckLoadBalancer,
                ShellScript.Text(
                    "load-balancer-installed",
                    ("SCRIPT_HASH", ApiLoadBalancer.ScriptHash),
                    ("UNIT_HASH", ApiLoadBalancer.UnitHash),
                    ("CA_IS_THE_CLUSTERS", ApiLoadBalancer.CaIsTheClusters),
                    ("CONFIGURATION", ApiLoadBalancer.Configuration(input.Spec, target).TrimEnd('\n'))
                )
            ),
            PlannedCommand.Change(
                "install",
                HostStepMessages.StartLoadBalancer(input.Spec, target),
                ShellScript.Text(
                    "install-load-balancer",
                    ("HAS_JOINED", StartNodeServices.HasJoined),
                    ("NOT_JOINED", HostStepMessages.NotJoined),
                    ("CONFIGURATION", ApiLoadBalancer.Configuration(input.Spec, target).TrimEnd('\n')),
                    ("UNIT", ApiLoadBalancer.UnitText.TrimEnd('\n'))
                )
            ) with
            {
                Input = HostStepMessages.CaCertificateInput,
            },
            .. BalancerProgram.Exists ? ProgramCommands : [],
            VipReady(input.Spec),
        ];

    private static PlannedCommand[] ProgramCommands { get; } =
    [
        PlannedCommand.Read(
            "program",
            HostStepMessages.CheckBalancerProgram,
            ShellScript.Text(
                "balancer-program-state",
                ("PROGRAM", ApiLoadBalancer.ProgramPath),
                ("VERSION", ApiLoadBalancer.ProgramVersion)
            )
        ),
        PlannedCommand.Change(
            "start-program",
            HostStepMessages.StartBalancerProgram,
            ShellScript.Text(
                "start-balancer-program",
                ("VERSION", ApiLoadBalancer.ProgramVersion),
                ("NOT_RUNNING", HostStepMessages.BalancerProgramDoesNotRun)
            )
        ) with
        {
            Input = HostStepMessages.BalancerProgramInput,
            Timeout = TimeSpan.FromMinutes(10),
        },
    ];

    /// <summary>The wait for <see cref="VipReady"/>.</summary>
    internal static Wait ForTheVip { get; } =
        new(HostStepMessages.ApiServerThroughVip, TimeSpan.FromMinutes(1), HostStepMessages.VipDoesNotRespond);

    /// <summary>
    /// Checks the API server through the virtual IP of the worker on which it runs. Like the load balancer, it accepts a master that
    /// forbids anonymous requests, because a worker that has not joined has no certificate.
    /// </summary>
    internal static PlannedCommand VipReady(ClusterSpec spec) =>
        PlannedCommand.Read(
            "vip-ready",
            HostStepMessages.CheckVip(spec),
            ShellScript.Text("vip-ready", ("CA", ApiLoadBalancer.CaPath), ("VIP", spec.VirtualIp), ("PORT", spec.ApiServerPort))
        ) with
        {
            Timeout = TimeSpan.FromSeconds(15),
        };

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (await context.ReadAsync("installed", cancellationToken) != "right")
        {
            var master = await context.HealthyControlPlaneAsync(cancellationToken);
            await context.ChangeAsync(
                "install",
                cancellationToken,
                input: Encoding.ASCII.GetBytes(await ClusterCa.ReadAsync(context, master, cancellationToken))
            );
        }

        // The plan of a panel without the program has no such commands.
        if (context.HasCommand("program"))
        {
            var answer = await context.ReadAsync("program", cancellationToken);
            if (answer != "right" && BalancerProgram.For(answer) is { } program)
            {
                await context.ChangeAsync("start-program", cancellationToken, input: program);
            }
        }

        await context.UntilAsync(ForTheVip, "vip-ready", cancellationToken);
    }
}
