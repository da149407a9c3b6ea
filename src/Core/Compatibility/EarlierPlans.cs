using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Compatibility;

/// <summary>
/// Plans of an earlier <see cref="Plan.Format"/>. They are stored and shown as they were approved. Only the runner gets a converted one,
/// with the same stages and hosts, so that steps know a single format.
/// </summary>
public static class EarlierPlans
{
    /// <summary>The steps for stored plans of every known format.</summary>
    public static StepCatalog Catalog { get; } =
        new(
            [
                .. AllSteps.Catalog.Keys.Select(AllSteps.Catalog.Find),
                new JoinAndUseOwnApiServer(),
                new CheckEncryptionForUpgrade(),
                new GuardedCleanHost(),
                new CarryOwnerFiles("set-owner-files-aside"),
                new CarryOwnerFiles("put-owner-files-back"),
            ],
            Convert
        );

    /// <summary>Parses a stored plan. The first ones had no effects, by which pages decide whether a host can be skipped.</summary>
    public static Plan Read(string json)
    {
        var plan = Plan.FromJson(json);
        if (plan.Format > 0)
        {
            return plan;
        }

        var hasEffects = plan.Stages.Any(s => s.Effect != StageEffect.None);
        return plan with
        {
            EarlierHash = Hash(json),
            Stages = hasEffects ? plan.Stages : [.. plan.Stages.Select(s => s with { Effect = Catalog.EffectOf(s.Step) })],
        };
    }

    private static string Hash(string json)
    {
        var previewed = JsonNode.Parse(json)!.AsObject();
        previewed.Remove("acceptedWarnings");
        previewed.Remove("start");
        return System.Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(previewed)));
    }

    // Format 2 has only added Stage.After, which an earlier panel would ignore.
    private static Plan Convert(Plan plan) =>
        plan with
        {
            Format = Plan.CurrentFormat,
            Stages =
            [
                .. plan
                    .Stages.Select(s => plan.Format > 0 ? s : Convert(plan, s))
                    .Select(s => s.Step is "claim-host" or "clean-host" ? Complete(plan, s) : s),
            ],
        };

    // Adds the commands that claim-host and clean-host have got since format 1.
    private static Stage Complete(Plan plan, Stage stage)
    {
        PlannedCommand[] guard = plan.Format < 3 && stage.Step == "clean-host" ? [GuardedCleanHost.Check] : [];
        return stage with
        {
            Step = guard is [] ? stage.Step : GuardedCleanHost.StepKey,
            Hosts =
            [
                .. stage.Hosts.Select(h => h with { Commands = [.. EarlierCommands.Complete(plan, stage.Step, h.Commands), .. guard] }),
            ],
        };
    }

    private static Stage Convert(Plan plan, Stage stage)
    {
        var keys = stage.Hosts.SelectMany(h => h.Commands).Select(c => c.Key).ToHashSet();
        return stage with
        {
            Step = stage.Step == "join-control-plane" && keys.Contains("connections") ? JoinAndUseOwnApiServer.StepKey : stage.Step,
            Arguments = stage.Arguments ?? JsonSerializer.SerializeToElement(Arguments(stage.Step, keys), JsonSerializerOptions.Web),
            Hosts = [.. stage.Hosts.Select(h => h with { Commands = EarlierCommands.Complete(plan, stage.Step, h.Commands) })],
        };
    }

    // Before stages had arguments, their commands showed the same. This restores only what running steps read: the rest is in the scripts.
    private static object? Arguments(string step, HashSet<string> keys) =>
        step switch
        {
            "send-package" => keys.Contains("fetch") ? "url-in-script" : "",
            "drain-node" or "upgrade-node" => new DrainOptions(Force: !keys.Contains("budgets")),
            "kubelet-certificate" => new CertificateRenewal(keys.Overlaps(["replace", "anew"]) ? [RenewableCertificate.Kubelet] : []),
            "renew-certificates" => new CertificateRenewal(Renewed(keys), NewSans: keys.Contains("sans")),
            "upgrade-check-cluster" => new ClusterCheck(UpdatesEtcd: false),
            _ => null,
        };

    // Each certificate and each restart has a command. Only the restarts show that certificates in memory are renewed.
    private static List<string> Renewed(HashSet<string> keys)
    {
        List<string> names = [.. RenewableCertificate.All.Select(c => c.Name).Where(name => keys.Contains($"renew-{name}"))];
        return RenewableCertificate.Components.Except(RenewableCertificate.Restarted(names)).Any(c => keys.Contains($"restart-{c}"))
            ? [.. names, RenewableCertificate.InMemory]
            : names;
    }
}
