using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components;

namespace ClusterPanel.Web.Components.Pages.Clusters;

public sealed partial class UpgradePage
{
    private readonly FieldErrors _errors = new();
    private IReadOnlyList<UpgradeTarget> _targets = [];
    private IReadOnlyList<MissingPackages> _missing = [];
    private IReadOnlyList<UpgradeLeg> _way = [];
    private UpgradeTarget? _target;
    private IReadOnlyList<Finding>? _findings;
    private IReadOnlyList<string> _accepted = [];
    private UpgradeCluster? _change;
    private string? _width = "1";
    private string? _unavailable;
    private string? _minutes = new DrainOptions().Minutes.ToString(CultureInfo.InvariantCulture);
    private string? _problem;
    private bool _allowsCgroupV1;
    private bool _updatesParts = true;

    [Inject]
    public required UpgradeService Upgrades { get; init; }

    [Inject]
    public required TimeProvider Time { get; init; }

    // The table of the way then says what is missing.
    private bool UsesDocker => Cluster.Spec.Runtime == RuntimeKind.Docker;

    private bool IsChecking => _target is not null && _findings is null && _problem is null;

    // A cluster that already allows it needs no choice.
    private bool OffersCgroupV1 => !Cluster.Spec.AllowsCgroupV1 && _target?.Version.Release.Cgroups == CgroupSupport.V1IfAllowed;

    private bool AllowsCgroupV1 => OffersCgroupV1 && _allowsCgroupV1;

    private IReadOnlyList<Finding> Findings => [.. _findings!.Select(f => f.Accepting(_accepted))];

    private IReadOnlyList<Risk> Risks => [.. _findings?.SelectMany(f => f.Risks) ?? []];

    private bool IsBlocked => Findings.Any(f => f.Blocks);

    private IReadOnlyList<Message> Warnings =>
        [.. _findings!.Where(f => f.Verdict == Verdict.Warning).Select(f => f.Check.Title + ": " + f.Measured)];

    protected override Task OnLoadedAsync() => LoadTargetsAsync();

    protected override Task OnShownAsync() => _targets is [{ Obstacle: null } only] ? ChooseAsync(only) : Task.CompletedTask;

    private async Task LoadTargetsAsync()
    {
        (_target, _findings, _problem) = (null, null, null);
        try
        {
            _targets = await Upgrades.TargetsAsync(Id, Leaving);
            _missing = await Upgrades.MissingAsync(Id, Leaving);
            _way = await Upgrades.WayAsync(Id, Leaving);
        }
        catch (RefusedException e)
        {
            _problem = e.Reason.ToString();
        }
    }

    private KubernetesVersion Current => _targets[0].Current;

    private KubernetesVersion VersionOf(Guid package) => _targets.First(t => t.PackageId == package).Version;

    private bool IsCurrent(Guid package) => VersionOf(package) == Current;

    private string Way(UpgradeTarget target) =>
        IsCurrent(target.PackageId)
            ? T("Upgrades the nodes that are still older")
            : string.Join(" → ", target.Hops.Select(VersionOf).Prepend(Current).Distinct());

    private Task ChooseAsync(UpgradeTarget target)
    {
        _target = target;
        Plan();
        return CheckAsync();
    }

    private Task AllowCgroupV1Async(bool allow)
    {
        _allowsCgroupV1 = allow;
        Plan();
        return CheckAsync();
    }

    private void UpdateParts(bool updates)
    {
        _updatesParts = updates;
        Plan();
    }

    private void Accept(IReadOnlyList<string> names)
    {
        _accepted = names;
        Plan();
    }

    private void Set(ref string? field, string? text)
    {
        field = text;
        Plan();
    }

    // Also those of later versions, so that the upgrade does not stop halfway at something that is already known. While some nodes are
    // older than the cluster, only the version that all get first can be checked.
    private async Task CheckAsync()
    {
        var (target, allowsCgroupV1) = (_target!, AllowsCgroupV1);
        (_findings, _problem) = (null, null);
        var (findings, problem) = (new List<Finding>(), (string?)null);
        try
        {
            foreach (var package in target.Hops.Take(IsCurrent(target.Hops[0]) ? 1 : target.Hops.Count))
            {
                findings.AddRange(await Upgrades.CheckAsync(Id, package, allowsCgroupV1, Leaving));
            }
        }
        catch (Exception e) when (e is RefusedException or InvalidInputException)
        {
            problem = e.Reason.ToString();
        }

        // The user may have made another choice in the meantime.
        if (target == _target && allowsCgroupV1 == AllowsCgroupV1)
        {
            (_findings, _problem) = (problem is null ? Combine(findings) : null, problem);
            Accept([.. _accepted.Intersect(Risks.Select(r => r.Name))]);
        }
    }

    // The worst result of each check. Of equal ones, the last version's names the most. One that was skipped for some has not passed.
    private static IReadOnlyList<Finding> Combine(IEnumerable<Finding> ofVersions) =>
        [
            .. ofVersions
                .GroupBy(f => f.Check.Key)
                .Select(same =>
                    same.Where(f => f.Verdict != Verdict.Ok).OrderBy(f => f.Verdict).LastOrDefault()?.WithRisksOf([.. same])
                    ?? same.FirstOrDefault(f => !f.IsChecked)
                    ?? same.First()
                )
                .OrderByDescending(f => f.Verdict),
        ];

    private void Plan()
    {
        var errors = new List<FieldError>();
        var width = WholeNumber.Read("workersAtOnce", _width, errors);
        var unavailable = WholeNumber.ReadOptional("maxUnavailable", _unavailable, errors);
        var minutes = WholeNumber.Read("drainMinutes", _minutes, errors);
        _errors.Set(errors);
        _change =
            _target is null || _errors.Any
                ? null
                : new UpgradeCluster(Id, _target.Hops, width, minutes, unavailable, AllowsCgroupV1)
                {
                    Accepted = _accepted,
                    UpdatesParts = _updatesParts,
                };
    }
}
