using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;
using YamlDotNet.Core;

namespace ClusterPanel.Core.Changes;

internal sealed class UpdatePodNetworkPlanner(PlannerServices services)
    : ChangePlanner<UpdatePodNetwork>(DeploymentKind.UpdatePodNetwork, "cluster.update-pod-network")
{
    private const string Field = "packageId";

    public static string ReadScript(IEnumerable<NetworkObject> objects) =>
        ShellScript.Text(
            "read-network-objects",
            ("KUBECTL", KubeadmText.Kubectl),
            ("OBJECTS", ConfigurationText.Write(objects.Select(o => o.Document(withContent: false))).TrimEnd())
        );

    protected override async Task<Plan> PlanAsync(Cluster cluster, UpdatePodNetwork change, CancellationToken cancellationToken)
    {
        var spec = await services.Running.ReadSpecAsync(cluster, cancellationToken);
        if (spec.HasOwnNetwork || spec.OtherMaker is not null)
        {
            throw new ConflictException(NetworkUpdateMessages.NotOurs(cluster.Name));
        }

        var package = await services.Joining.ChoosePackageAsync(spec, change.PackageId, cancellationToken);
        var state = await services.Running.ReadStateAsync(cluster, cancellationToken);
        RunningCluster.ThrowIfUpgrading(cluster, spec, [], state);
        var down = state.Nodes.Where(n => n.Ready != true).Select(n => n.Name).ToList();
        if (down.Count > 0)
        {
            throw new ConflictException(NetworkUpdateMessages.NodesNotReady(down));
        }

        var master = state.RespondingMaster(spec);
        var (path, wanted, crds) = Choose(spec, package);
        var live = await ReadAsync(master, wanted, cancellationToken);
        var old = await FindInstalledAsync(spec, live, cancellationToken);
        var update = new NetworkUpdate(old, live, wanted);
        if (update.Difference().Length == 0 && !update.IsUnfinished)
        {
            throw new ConflictException(NetworkUpdateMessages.UpToDate(package.FileName));
        }

        var calico = new CalicoUpdateCheck(services.Members, PodNetworkManifest.Of(package.Manifest, path)!, update);
        await calico.ThrowIfProcessorIsOldAsync(spec, cancellationToken);
        var ofPolicies = await calico.FindEndingPoliciesAsync(master, cancellationToken);
        AcceptedRisks.Require([.. Risks(update, knowsOld: old is not null), .. ofPolicies], change);
        var input = new PlanInput(cluster.Id, spec with { PackageId = package.Id, CniManifest = path }, package);
        return UpdatePodNetworkPlan.Build(input, update, master, spec.IsSimulator ? null : new(BackupOrigin.BeforeUpgrade, spec)) with
        {
            Warning = ChangesMessages.Together(
                crds > 0 ? NetworkUpdateMessages.CrdsChange(crds) : null,
                package.Id == spec.PackageId ? null : AddOnMessages.PackageChanges(package),
                AddOnRules.MissingImages(spec, package)
            ),
        };
    }

    // Packages have different names for the file of the same network.
    private static (string Path, List<NetworkObject> Objects, int Crds) Choose(ClusterSpec spec, OfflinePackage package)
    {
        var path = package.Manifest.CniTexts?.Keys.MaxBy(p => Path.GetFileName(p) == Path.GetFileName(spec.CniManifest))
            ?? throw new InvalidInputException(Field, NetworkUpdateMessages.NoManifest(package.FileName));
        var (objects, crds) = Read(package, path, spec);
        if (objects.Count == 0)
        {
            throw new ConflictException(NetworkUpdateMessages.NoSingleDaemonSet);
        }

        return (path, objects, crds.Count);
    }

    private static (List<NetworkObject> Objects, List<string> Crds) Read(OfflinePackage package, string path, ClusterSpec spec)
    {
        try
        {
            return NetworkObject.ReadManifest(PodNetworkManifest.Of(package.Manifest, path)!.Fitted(spec).Text());
        }
        catch (Exception e) when (e is FormatException or YamlException)
        {
            throw new InvalidInputException(Field, NetworkUpdateMessages.ManifestInvalid(path, package.FileName, e.Reason));
        }
    }

    private async Task<List<NetworkObject>> ReadAsync(ClusterMember master, List<NetworkObject> wanted, CancellationToken cancellationToken)
    {
        var read = await services.Members.RunAsync(
            [master],
            NetworkUpdateMessages.ReadObjects,
            _ => ReadScript(wanted),
            Parse,
            cancellationToken
        );
        return read[0].Answer ?? throw new ConflictException(read[0].Error!.Reason);

        static List<NetworkObject> Parse(ClusterMember node, CommandResult result)
        {
            if (!result.Succeeded)
            {
                throw new CommandFailedException(node.HostName, NetworkUpdateMessages.ReadObjects, result.ExitCode, result.LastLine);
            }

            return HostAnswer.Read(node.HostName, NetworkUpdateMessages.Objects, result.Output, NetworkObject.Read);
        }
    }

    // Upgrades change the cluster's package, but not its network. So the running images tell which manifest it has got.
    private async Task<List<NetworkObject>?> FindInstalledAsync(
        ClusterSpec spec,
        List<NetworkObject> live,
        CancellationToken cancellationToken
    )
    {
        var running = Versions(live);
        var packages = await services.Upgrades.ListFittingAsync(spec, cancellationToken);
        return packages
            .OrderBy(p => p.Id != spec.PackageId)
            .SelectMany(p => p.Manifest.CniTexts?.AsEnumerable() ?? [], (package, file) => (package, file))
            .Where(m => running.Exists(image => m.file.Value.Contains(image, StringComparison.Ordinal)))
            .Select(m => Read(m.package, m.file.Key, spec).Objects)
            .FirstOrDefault(objects => Versions(objects) is [_, ..] own && own.TrueForAll(running.Contains));

        static List<string> Versions(IEnumerable<NetworkObject> objects) =>
            [.. objects.Where(o => o.IsOnNodes).SelectMany(o => o.Images).Select(i => $"{PartVersion.NameOf(i)}:{PartVersion.TagOf(i)}")];
    }

    private static IEnumerable<Risk> Risks(NetworkUpdate update, bool knowsOld)
    {
        var running = Tag(update.DaemonSet.Before);
        var offered = Tag(update.DaemonSet.After);
        if (PartVersion.Number(offered) is { } next && next < PartVersion.Number(running))
        {
            yield return new("pod-network:downgrade", NetworkUpdateMessages.Downgrades(running, offered));
        }

        if (!knowsOld)
        {
            yield return new("pod-network:unknown-changes", NetworkUpdateMessages.OldManifestMissing);
        }

        foreach (var (target, path) in update.Conflicts)
        {
            yield return new($"pod-network:{target.Kind}/{target.Name}:{path}", NetworkUpdateMessages.Overwrites(path, target.Title));
        }

        static string Tag(NetworkObject daemonSet) => PartVersion.TagOf(daemonSet.Images.FirstOrDefault(""));
    }
}
