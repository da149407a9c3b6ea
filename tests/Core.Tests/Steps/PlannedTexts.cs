using System.Globalization;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The commands of the sample plan, host by host.</summary>
internal static class PlannedTexts
{
    // Everything for old Kubernetes, and the differences for new Kubernetes.
    private static readonly string[] DiffersInNew = ["kubeadm-init", "join-control-plane", "join-worker", "clean-host", "delete-node"];

    private static readonly string[] DiffersWithDocker =
    [
        "container-runtime",
        "kubernetes-binaries",
        "import-images",
        "registries",
        "check-settings",
        "kubeadm-init",
        "node-services",
        "verify-backup",
        "clean-host",
        "heal-runtime",
    ];

    /// <summary>
    /// One entry for each golden text, with its name, stage and host: a master, a worker with nftables, and one with IPVS if its script
    /// differs.
    /// </summary>
    public static IEnumerable<(string Name, Stage Stage, StageHost Host)> Files()
    {
        foreach (var stage in Samples.Stages())
        {
            foreach (
                var host in stage.Hosts.Where(h =>
                    h.Member.HostName is "h1" or "h4"
                    || stage.Key is "snapshot-etcd" or "remove-etcd-member" or "delete-node"
                    || stage.Key == "join-control-plane"
                    || (h.Member.HostName == "h2" && stage.Key is "own-api-server" or "expired-leases")
                    || (h.Member.HostName == "h5" && stage.Key is "kernel-settings" or "firewall" or "load-balancer")
                )
            )
            {
                yield return ($"step.{stage.Step}.{host.Member.HostName}", stage, host);
            }
        }

        // A package that hosts download themselves, for its add-ons.
        var package = Samples.Package();
        package.HostAddress = "https://files.example.org/kube1.20.2-amd64.tar.gz";
        var send = Samples.Stages().First(s => s.Step == "send-package");
        var commands = ((IStep)new SendPackage(withPrograms: false)).Commands(
            new PlanInput(Samples.ClusterId, Samples.Spec(), package),
            send.Hosts[0].Member
        );
        yield return ("step.send-package.h1.from-address", send, send.Hosts[0] with { Commands = commands });

        var join = Samples.Stages().First(s => s.Step == "join-control-plane");
        var laterJoin = new JoinControlPlane().Commands(Samples.Input(), join.Hosts[0].Member);
        yield return ("step.join-control-plane.h2.later", join, join.Hosts[0] with { Commands = laterJoin });
        foreach (var (name, part) in new[] { ("until-vote", JoinPart.UntilVote), ("rest", JoinPart.Rest) })
        {
            var ofPart = new JoinControlPlane(part, savesEtcd: false).Commands(Samples.Input("v1.34.3"), join.Hosts[0].Member);
            yield return ($"step.join-control-plane.h2.{name}", join, join.Hosts[0] with { Commands = ofPart });
        }

        var firewall = Samples.Stages().First(s => s.Step == "firewall");
        var floating = new PlanInput(Samples.ClusterId, Samples.Spec() with { FloatingIp = Samples.FloatingIp }, Samples.Package());
        var opened = new OpenFirewall().Commands(floating, firewall.Hosts[0].Member);
        yield return ("step.firewall.h1.floating-ip", firewall, firewall.Hosts[0] with { Commands = opened });

        var watched = Samples.Spec() with
        {
            Metrics = true,
            LoadBalancerIps = ["10.0.0.200-10.0.0.208"],
            KubeProxyMode = Core.Kubernetes.KubeProxyMode.Ipvs,
        };
        var forSettings = new OpenFirewall().Commands(floating.With(watched), firewall.Hosts[0].Member);
        yield return ("step.firewall.h1.settings", firewall, firewall.Hosts[0] with { Commands = forSettings });

        var addOn = Samples.Stages().First(s => s.Step == "add-on");
        var storage = new ApplyAddOn().Commands(Samples.Input(), addOn.Hosts[0].Member, new("local-path", Overwrite: false));
        yield return ("step.add-on.h1.local-path", addOn, addOn.Hosts[0] with { Commands = storage });

        // A forced drain.
        var drain = Samples.Stages().First(s => s.Step == "drain-node");
        var drained = drain.Hosts.Single(h => h.Member.HostName == "h4");
        yield return (
            "step.drain-node.h4.v1.17.forced",
            drain,
            drained with
            {
                Commands = new DrainNode().Commands(Samples.Input("v1.17.0"), drained.Member, new DrainOptions(Force: true)),
            }
        );

        // A worker gets kubelet's configuration in this step, and a master before.
        var upgrade = Samples.Stages().First(s => s.Step == "upgrade-node");
        yield return (
            "step.upgrade-node.h4",
            upgrade,
            drained with
            {
                Commands = new UpgradeNode().Commands(Samples.Input(), drained.Member, new DrainOptions()),
            }
        );

        // In an upgrade, the settings are in the cluster and in the host's files.
        var settings = Samples.Stages().First(s => s.Step == "check-settings");
        var asked = new CheckSettings().Commands(Samples.Input(), settings.Hosts[0].Member, SettingsCheck.Upgrade);
        yield return ("step.check-settings.h1.upgrade", settings, settings.Hosts[0] with { Commands = asked });

        // The sample version removes no API.
        var check = Samples.Stages().First(s => s.Step == "upgrade-check-cluster");
        yield return (
            "step.upgrade-check-cluster.h1.v1.25",
            check,
            check.Hosts[0] with
            {
                Commands = new CheckClusterForUpgrade().Commands(Samples.Input("v1.25.0"), check.Hosts[0].Member, new(false)),
            }
        );

        foreach (var stage in Samples.Stages(Samples.NewVersion).Where(s => DiffersInNew.Contains(s.Key)))
        {
            yield return ($"step.{stage.Step}.{stage.Hosts[0].Member.HostName}.v1.31", stage, stage.Hosts[0]);
        }

        foreach (var stage in Samples.Stages(Samples.DockerVersion).Where(s => DiffersWithDocker.Contains(s.Key)))
        {
            yield return ($"step.{stage.Step}.{stage.Hosts[0].Member.HostName}.docker", stage, stage.Hosts[0]);
        }
    }

    /// <summary>The commands of a stage on one host, as in the golden file.</summary>
    public static string Show(Stage stage, StageHost host)
    {
        var text = new StringBuilder();
        foreach (var command in host.Commands)
        {
            var where = command.OnControlPlane ? " on a master" : "";
            var input = command.Input is null ? "" : $", gets {command.Input}";
            text.Append(
                CultureInfo.InvariantCulture,
                $"#### {stage.Step}/{command.Key}: {command.Kind}{where}, at most {command.Timeout.TotalSeconds:0} s{input}\n"
            );
            text.Append(CultureInfo.InvariantCulture, $"#### {command.Sentence}\n{command.Script}\n\n");
        }

        return text.ToString();
    }
}
