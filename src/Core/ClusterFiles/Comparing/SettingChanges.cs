using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>The changes of a running cluster's settings and version that a file asks for.</summary>
internal sealed class SettingChanges
{
    private static readonly string[] Immutable =
    [
        "podSubnet",
        "serviceSubnet",
        "dnsDomain",
        "apiServerName",
        "virtualIp",
        "cniManifest",
        "podInterface",
        "podMtu",
        "loadBalancer",
        "kubeProxyMode",
        "certificateYears",
        "dataDirectory",
    ];

    private readonly ClusterFile _file;
    private readonly Guid _id;
    private readonly ClusterSpec _now;
    private readonly ClusterSpec _wanted;
    private readonly FilePackages _packages;
    private readonly IReadOnlyList<OfflinePackage> _hops;

    /// <param name="wanted">Its spec with the file's settings and nodes.</param>
    public SettingChanges(ClusterFile file, Cluster cluster, ClusterSpec wanted, FilePackages packages)
    {
        (_file, _id, _now, _packages) = (file, cluster.Id, cluster.Spec, packages);
        ThrowIfImmutableDiffers(wanted);
        _hops = Upgrades ? packages.ForUpgrade(_now) : [];
        (_wanted, Note, var errors) = Check(wanted, _now.Version);
        if (errors.Count > 0 && Upgrades)
        {
            (_wanted, Note, errors) = Check(wanted, packages.Lowest);
            NeedNewVersion = true;
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    public Message? Note { get; }

    /// <summary>True if only the version after the upgrade knows the settings.</summary>
    public bool NeedNewVersion { get; }

    /// <summary>True if the settings must wait for that add-on, which can come from another package.</summary>
    public bool NeedMetalLb => _file.Spec.LoadBalancerIps is [_, ..] && !MetalLb.IsIn(_now);

    private bool Upgrades => !_packages.Accepts(_now.Version);

    public FileChange? ServerNames() =>
        Of(
            DeploymentKind.ChangeApiServerNames,
            FileChange.Lines(_now.ExtraSans.Except(_wanted.ExtraSans), _wanted.ExtraSans.Except(_now.ExtraSans)),
            new ChangeApiServerNames(_id, _wanted.ExtraSans)
        );

    public FileChange? FloatingIp() =>
        Of(DeploymentKind.ChangeFloatingIp, Difference(SharedIp.Api), new ChangeFloatingIp(_id, _wanted.FloatingIp));

    public FileChange? GatewayIp() =>
        Of(DeploymentKind.ChangeGatewayIp, Difference(SharedIp.Gateway), new ChangeFloatingIp(_id, _wanted.GatewayIp, OfGateway: true));

    public FileChange? Quota() =>
        _wanted.EtcdQuotaGiB is { } quota && quota != _now.EtcdQuotaGiB
            ? Of(
                DeploymentKind.ChangeEtcdQuota,
                FileChange.Lines([$"etcdQuotaGiB: {_now.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB}"], [$"etcdQuotaGiB: {quota}"]),
                new ChangeEtcdQuota(_id, quota)
            )
            : null;

    public FileChange? Settings() =>
        SettingsDifference.Of(_now, _wanted) is { Length: > 0 } lines
            ? Again() with
            {
                Difference = lines,
                SettingsDifference = lines,
            }
            : null;

    /// <summary>Settles a change of settings that has stopped, for a file that no longer wants it.</summary>
    public FileChange Again() =>
        Of(DeploymentKind.ChangeSettings, $" {ApplyMessages.SettingsAgain.English}\n", new ChangeSettings(_id, _wanted))!;

    public FileChange? Upgrade(ApplyRequest request)
    {
        var way = _packages.Builds.Count > 0 ? $"v{_packages.Version}" : string.Join(" → ", _hops.Select(p => p.Manifest.Version));
        var cgroups = _wanted.AllowsCgroupV1 && !_now.AllowsCgroupV1;
        var difference =
            FileChange.Lines(
                [$"version: {_now.Version}"],
                _hops.Select(p => $"package: {p.FileName} (SHA-256 {p.Sha256[..16]})").Prepend($"version: {way}")
            ) + (cgroups ? "+allowCgroupV1: true\n" : "");
        var change = new UpgradeCluster(_id, [.. _hops.Select(p => p.Id)], request.WorkersAtOnce ?? 1, request.DrainMinutes, null, cgroups)
        {
            UpdatesParts = request.UpdateParts,
            AllowDowngrade = request.AllowDowngrade,
        };
        return Upgrades ? Of(DeploymentKind.UpgradeCluster, difference, change) : null;
    }

    public FileChange? AddOns()
    {
        var present = (_now.AddOns ?? []).Select(a => a.Name).ToList();

        // An exported file leaves out the defaults that the cluster lacks, so its user need only add one to addOns.
        var without = (_file.Spec.WithoutAddOns ?? []).Except(_file.Spec.AddOns ?? []).ToList();
        var wanted = (_file.Spec.AddOns ?? present).Union(present.Intersect([.. AddOn.Defaults, AddOn.MetalLb])).Except(without).ToList();
        List<string> added = [.. _file.Spec.NeededAddOns().Except(present)];
        var package = Upgrades ? _hops.LastOrDefault(p => _packages.Accepts(p.Manifest.Version)) : _packages.ForAddOns(_now);
        List<FieldError> errors = [.. AddOn.CheckLeftOut(without, [], "withoutAddOns")];
        if (package is not null)
        {
            errors.AddRange(NeedMetalLb ? LoadBalancerRules.CheckPackage(package, isRunning: false) : []);
            AddOnRules.Choose(package, errors.Count == 0 ? added : [], errors);
        }

        InvalidInputException.ThrowIfAny(errors);
        return present.Except(wanted).FirstOrDefault() is { } removed
            ? throw _file.Invalid(
                without.Contains(removed) ? "spec.withoutAddOns" : "spec.addOns",
                ClusterFileMessages.AddOnRemoved(removed)
            )
            : Of(DeploymentKind.ApplyAddOns, FileChange.Lines([], added), new ApplyAddOns(_id, added, package?.Id));
    }

    public FileChange? Images()
    {
        var present = (_now.Images ?? []).Select(i => i.Name).ToList();
        var wanted = _file.Spec.Images?.Select(ImageName.Full).ToList() ?? present;
        var change = new ChangeImages(_id, [.. wanted.Except(present)], [.. present.Except(wanted)]);
        return Of(DeploymentKind.ChangeImages, FileChange.Lines(change.Remove, change.Add), change);
    }

    private static FileChange? Of(DeploymentKind kind, string difference, ClusterChange change) =>
        difference == "" ? null : new(kind.ToString(), kind.Text(), difference) { Change = change };

    private string Difference(SharedIp ip)
    {
        return ip.AddressIn(_wanted) == ip.AddressIn(_now) ? "" : FileChange.Lines(Line(_now), Line(_wanted));

        string[] Line(ClusterSpec spec) => ip.AddressIn(spec) is { } address ? [$"{ip.Field}: {address}"] : [];
    }

    private void ThrowIfImmutableDiffers(ClusterSpec wanted)
    {
        var (now, given) = (
            ClusterFile.Fields(FileSettings.Write(_now) with { CniManifest = _now.CniManifest }),
            ClusterFile.Fields(_file.Spec)
        );
        var errors = Immutable
            .Where(field => given[field] is { } value && !JsonNode.DeepEquals(value, now[field]))
            .Select(field => new FieldError(
                field,
                now[field] is { } value ? ClusterFileMessages.Immutable(value.ToString()) : ClusterFileMessages.ImmutableUnset
            ))
            .ToList();
        if (wanted.AllowsCgroupV1 != _now.AllowsCgroupV1 && !(wanted.AllowsCgroupV1 && Upgrades))
        {
            errors.Add(new("allowCgroupV1", ClusterFileMessages.CgroupsWithoutUpgrade));
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    // Brings the kubeadm configuration into the form in which the cluster stores it. What stays is not checked: it already runs.
    private (ClusterSpec Wanted, Message? Note, List<FieldError> Errors) Check(ClusterSpec wanted, KubernetesVersion version)
    {
        List<FieldError> errors = [.. EtcdQuota.Check(wanted.EtcdQuotaGiB), .. FloatingIpRules.Check(wanted)];
        OwnConfiguration? own = null;
        if (wanted.KubeadmConfiguration != _now.KubeadmConfiguration)
        {
            own = OwnConfiguration.Read(wanted.KubeadmConfiguration, version, errors);
            var builtIn = MasterCertificates.Sans(_now).Except(_now.ExtraSans);
            wanted = OwnConfiguration.Store(own, wanted) with
            {
                ExtraSans = [.. wanted.ExtraSans.Union(own?.ServerNames.Except(builtIn) ?? [])],
            };
        }

        errors.AddRange(ClusterRequestRules.CheckSans(wanted.ExtraSans));
        if (errors.Count == 0 && SettingsDifference.Revision(wanted) != SettingsDifference.Revision(_now))
        {
            errors.AddRange(SettingsRules.Check(wanted with { Version = version }, _now));
        }

        return (wanted, own?.Ignored, errors);
    }
}
