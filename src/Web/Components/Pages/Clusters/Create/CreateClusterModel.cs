using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Web.Components.Controls;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>The data that the wizard's steps share. Core validates every field.</summary>
public sealed class CreateClusterModel
{
    // In a large inventory, nearly all hosts are in other clusters.
    private const int MaxUnavailable = 10;

    private static readonly IReadOnlyList<string[]> FieldsOfStep = [BasicsStep.Fields, NodesStep.Fields, NetworkStep.Fields];

    public ClusterRequest Request { get; private set; } = new();

    /// <summary>Codes of the preflight warnings that the user has accepted.</summary>
    public IReadOnlyList<string> AcceptedCodes { get; set; } = [];

    public IReadOnlyList<OfflinePackage> Packages { get; set; } = [];

    public IReadOnlyList<Host> Inventory { get; private set; } = [];

    /// <summary>Hosts to choose from: all except the cluster's members, eligible ones first and those of other clusters last.</summary>
    public IReadOnlyList<Host> Hosts { get; private set; } = [];

    /// <summary>The cluster of each host that has one.</summary>
    public IReadOnlyDictionary<Guid, Cluster> ClusterOfHost { get; set; } = new Dictionary<Guid, Cluster>();

    public FieldErrors Errors { get; } = new();

    /// <summary>The complete preflight report for the current request, or null.</summary>
    public PreflightReport? Preflight { get; set; }

    /// <summary>The plan for the current request, or null.</summary>
    public PlanPreview? Preview { get; set; }

    /// <summary>The confirmed ones of <see cref="PlanPreview.ClaimedAddresses"/>.</summary>
    public IReadOnlyList<Message> ConfirmedAddresses { get; set; } = [];

    /// <summary>True if there is a plan and all its addresses are confirmed.</summary>
    public bool CanCreate => Preview is not null && ConfirmAddresses.AreConfirmed(Preview.ClaimedAddresses, ConfirmedAddresses);

    /// <summary>The manifest of the selected pod network, or null if there is none or its text is unknown.</summary>
    public PodNetworkManifest? PodNetwork { get; private set; }

    public OfflinePackage? Package => Packages.FirstOrDefault(p => p.Id == Request.PackageId);

    public bool IsSimulator => Package?.Manifest.IsSimulator == true;

    /// <summary>The version to build while no package is selected, or null.</summary>
    internal PackageToBuild? ToBuild { get; set; }

    /// <summary>The hosts that the user is adding to the inventory, or null.</summary>
    internal HostIntake? Intake { get; set; }

    /// <summary>What the user must enter again since the draft was restored.</summary>
    internal Omitted Omitted { get; set; }

    /// <summary>True while the hosts were selected by the page, not by the user.</summary>
    internal bool IsProposal { get; set; }

    /// <summary>True if the user or a file has said whether masters run workloads. Until then, it follows the roles.</summary>
    internal bool HasChosenWorkloads { get; set; }

    /// <summary>True once hardening was proposed, or a file or an existing cluster has decided on it.</summary>
    internal bool HasChosenHardening { get; set; }

    internal IReadOnlyList<Host> Eligible => [.. Hosts.Where(IsEligible)];

    /// <summary>The eligible hosts, and the first of the others.</summary>
    internal IReadOnlyList<Host> Offered => [.. Hosts.Take(Eligible.Count + MaxUnavailable)];

    /// <summary>The eligible hosts, except bastions and those that have failed.</summary>
    internal IReadOnlyList<Host> Free =>
        [.. Eligible.Where(h => h.LastError is null).ExceptBy(Inventory.Select(h => h.BastionId), h => h.Id)];

    private ClusterDefaults Defaults => ClusterDefaults.For(Request, Package);

    private IEnumerable<Guid> Chosen => Request.MasterHostIds.Concat(Request.WorkerHostIds);

    public Cluster? ClusterOf(Host host) => ClusterOfHost.GetValueOrDefault(host.Id);

    /// <summary>Why a host cannot be selected, or null.</summary>
    public string? NotEligible(Host host) =>
        host.Condition switch
        {
            HostCondition.KeyChanged => T("its host key has changed"),
            HostCondition.KeyNotRead or HostCondition.WaitsForApproval => T("its host key is not approved"),
            _ when host.Facts is null => T("its facts were not read yet"),
            _ when ClusterOf(host) is { } cluster => cluster.Spec.IsNotCleaned(host.Id)
                ? T("it left cluster {0} and was not cleaned: see that cluster's page", cluster.Name)
                : T("it is in cluster {0}", cluster.Name),
            _ => null,
        };

    /// <summary>Starts selecting additional hosts for an existing cluster.</summary>
    public void BeginFor(Cluster cluster, IReadOnlyList<Cluster> clusters, IReadOnlyList<Host> hosts)
    {
        ClusterOfHost = Cluster.ByHost(clusters);
        (Request, HasChosenHardening) = (ClusterResolver.Joining(cluster), true);
        SetHosts(hosts);
    }

    /// <summary>Replaces all values with those of a cluster file or a draft.</summary>
    public void BeginWith(ClusterRequest request, BackupSchedule? schedule)
    {
        (Request, Preflight, Preview) = (request, null, null);
        BacksUp = schedule is not { Cron: null };
        FileSchedule = BacksUp ? schedule : null;
        Errors.Clear();
        (ToBuild, IsProposal, Omitted, Intake) = (null, false, Omitted.None, Eligible.Count == 0 ? new() : null);
        (HasChosenWorkloads, HasChosenHardening) = (true, true);
        Chosen.Except(Eligible.Select(h => h.Id)).ToList().ForEach(id => Choose(id, null));
        if (Package is not null)
        {
            ChooseNetwork(request.PackageId, request.CniManifest);
        }
    }

    /// <summary>The schedule of the file that the wizard has started from, or null.</summary>
    public BackupSchedule? FileSchedule { get; private set; }

    /// <summary>The schedule that the new cluster gets, or null.</summary>
    public BackupSchedule? Schedule =>
        this switch
        {
            { IsSimulator: true } => null,
            { BacksUp: false } => new(Request.ClusterId),
            _ => FileSchedule ?? ProposedSchedule,
        };

    /// <summary>A backup in each of the reader's nights.</summary>
    public BackupSchedule ProposedSchedule =>
        BackupSchedule.Default(Request.ClusterId, IsSimulator) with
        {
            TimeZone = ReaderZone.ScheduleName,
        };

    /// <summary>True if the new cluster gets a schedule for backups.</summary>
    public bool BacksUp { get; set; } = true;

    /// <summary>Selects the package and the pod network. Also sets the network's Pod CIDR, unless the user has entered another.</summary>
    public void ChooseNetwork(Guid? packageId, string? manifest)
    {
        var untouched = Request.Settings.PodSubnet != List?.PodSubnet && Request.Settings.PodSubnet == Defaults.Settings.PodSubnet;
        (Request.PackageId, Request.CniManifest) = (packageId, manifest);
        Request.AddOns = [.. Request.AddOns.Intersect(Package?.Manifest.AddOns.Select(a => a.Name) ?? [])];
        PodNetwork =
            Package is { } package && PodNetworkRules.Choose(package.Manifest, manifest) is { } path
                ? PodNetworkManifest.Of(package.Manifest, path)
                : null;
        if (untouched)
        {
            Request.Settings = Request.Settings with { PodSubnet = Defaults.Settings.PodSubnet };
        }

        if (!HasChosenHardening && Package is not null && Defaults.Hardening != HardeningLevel.None)
        {
            (Request.Settings, HasChosenHardening) = (HardeningProfile.Choose(Request.Settings, Defaults.Hardening), true);
        }

        // The page has these fields only for networks that the panel knows.
        if (PodNetwork?.Network is null)
        {
            Request.Settings = Request.Settings with { PodInterface = null, PodMtu = null };
        }
    }

    internal void ChoosePackage(Guid? id)
    {
        ToBuild = null;
        ChooseNetwork(id, null);
    }

    /// <summary>Selects the only package that has appeared, if the user expects it or has none and is not building one.</summary>
    internal void ChooseNewPackage(IReadOnlyList<Guid> known, bool isExpected = false)
    {
        var fresh = Packages.Where(p => p.Obstacle is null).Select(p => p.Id).Except(known).ToList();
        if (fresh is [var only] && (isExpected || (Package is not { Obstacle: null } && ToBuild?.BuildId is null)))
        {
            ChoosePackage(only);
        }
    }

    /// <summary>Selects all free hosts if there are at most so many, or asks for new ones if there are none.</summary>
    internal void OfferHosts(int max)
    {
        Intake ??= Eligible.Count == 0 ? new() : null;
        if (!Chosen.Any() && Free.Count <= max)
        {
            Propose(Free);
            IsProposal = true;
        }
    }

    /// <summary>Gives a role to those of these hosts that have none. A cluster that has masters gets workers.</summary>
    internal void Propose(IEnumerable<Host> hosts)
    {
        var open = hosts.Where(IsEligible).ExceptBy(Chosen, h => h.Id).ToList();
        var masters = Request.Members.Count + Request.MasterHostIds.Count == 0 ? RoleProposal.Masters(open) : [];
        open.ForEach(h => Choose(h.Id, masters.Contains(h) ? NodeRole.ControlPlane : NodeRole.Worker));
    }

    /// <summary>A user who names hosts means those, and not also the ones that the page has selected.</summary>
    internal void DropProposal()
    {
        if (IsProposal)
        {
            ClearRoles();
        }
    }

    internal void ClearRoles()
    {
        (Request.MasterHostIds, Request.WorkerHostIds, IsProposal) = ([], [], false);
        ProposeWorkloads();
    }

    internal void ChooseWorkloads(bool onMasters) =>
        (Request.Settings, HasChosenWorkloads) = (Request.Settings with { WorkloadsOnMasters = onMasters }, true);

    public void SetHosts(IReadOnlyList<Host> hosts)
    {
        Inventory = hosts;
        var others = hosts.Where(h => Request.Members.All(m => m.HostId != h.Id));
        Hosts = [.. others.OrderBy(h => ClusterOf(h) is not null).ThenByDescending(IsEligible)];
    }

    /// <summary>The list whose roles were used last, or null.</summary>
    public ListedCluster? List { get; private set; }

    /// <summary>Gives a list's roles to its eligible hosts. A new cluster also gets its CIDRs.</summary>
    public void Use(ListedCluster list)
    {
        DropProposal();
        List = Request.Members.Count == 0 ? list : new(list.Hosts);
        foreach (var listed in list.Hosts)
        {
            if (listed.Role is not null && listed.In(Hosts) is { } host && NotEligible(host) is null)
            {
                Choose(host.Id, listed.Role);
            }
        }

        Request.Settings = Request.Settings with
        {
            PodSubnet = List.PodSubnet ?? Request.Settings.PodSubnet,
            ServiceSubnet = List.ServiceSubnet ?? Request.Settings.ServiceSubnet,
        };
    }

    /// <summary>Sets a host's role, or removes it.</summary>
    public void Choose(Guid hostId, NodeRole? role)
    {
        IsProposal = false;
        Request.MasterHostIds.Remove(hostId);
        Request.WorkerHostIds.Remove(hostId);
        switch (role)
        {
            case NodeRole.ControlPlane:
                Request.MasterHostIds.Add(hostId);
                break;
            case NodeRole.Worker:
                Request.WorkerHostIds.Add(hostId);
                break;
            default:
                break;
        }

        ProposeWorkloads();
    }

    /// <summary>Shows Core's errors for the steps up to this one. Until preflight has run, those that it reports do not count.</summary>
    /// <returns>True if there are none.</returns>
    public bool Accept(IReadOnlyList<FieldError> errors, int step)
    {
        var later = FieldsOfStep.Skip(step + 1).SelectMany(f => f).ToHashSet();
        var hasFields = step < FieldsOfStep.Count;
        var relevant = errors.Where(e => !later.Contains(e.Field) && !(hasFields && e.IsInPreflight)).ToList();
        if (hasFields)
        {
            Errors.Set(relevant, [.. FieldsOfStep[step]]);
        }
        else
        {
            Errors.SetGeneral(string.Join(" ", relevant.Select(e => e.Message)));
        }

        return relevant.Count == 0;
    }

    private void ProposeWorkloads()
    {
        if (!HasChosenWorkloads && Request.Members.Count == 0)
        {
            Request.Settings = Request.Settings with { WorkloadsOnMasters = Defaults.Settings.WorkloadsOnMasters };
        }
    }

    // The first condition saves a text for each of a thousand nodes.
    private bool IsEligible(Host host) => ClusterOf(host) is null && NotEligible(host) is null;
}
