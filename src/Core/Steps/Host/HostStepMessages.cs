using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that prepare and clean a host, and of the commands that other steps share with them.</summary>
internal static class HostStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(HostStepMessages));

    public static Message OpenFirewall(IReadOnlyList<string> open, IReadOnlyList<string> ofMembers, IPNetwork pods) =>
        Texts.Get([open, ofMembers, pods]);

    public static Message MembersInput => Texts.Get();

    public static Message ListMembers => Texts.Get();

    public static Message CheckMembers => Texts.Get();

    public static Message ListMembersTitle => Texts.Get();

    public static Message ReadOwner => Texts.Get();
    public static Message FindKubernetes => Texts.Get();
    public static Message TakeOverHost => Texts.Get();
    public static Message ReadMachineId => Texts.Get();
    public static Message CheckRecord => Texts.Get();
    public static Message RestoreRecord => Texts.Get();
    public static Message RecordInput => Texts.Get();
    public static Message RecordHost => Texts.Get();
    public static Message ReadRecord => Texts.Get();
    public static Message HostInUse => Texts.Get();
    public static Message PanelInstalled => Texts.Get([HostDirectories.Root]);

    public static Message KubernetesFound(string path, bool isForeign) =>
        Texts.Get([path, isForeign ? Texts.Variant("OtherPanel") : Texts.Variant("Previous")]);

    public static Message HostIsForeign(string[] mark) => Texts.Get([Owner(mark)]);

    public static Message HostTakenOver(string user, string[] mark) => Texts.Get([user, Owner(mark)]);

    // A mark has the fields that ClaimHost.Owner reads. The last ones can be missing.
    private static Message Owner(string[] mark) =>
        Texts.Get([mark.ElementAtOrDefault(1), mark[0], mark.Length > 2 ? Texts.Variant("Writer", [mark[2]]) : ""]);

    public static Message PanelRecordUnusable(Message reason) => Texts.Get([reason]);

    public static Message RecordCreatedAgain => Texts.Get();
    public static Message StoreRecord => Texts.Get();

    public static Message RecordRejected(Message reason) => Texts.Get([reason, HostSnapshot.Directory]);

    public static Message AlreadyUpToDate => Texts.Get();
    public static Message ChangeHadNoEffect => Texts.Get();
    public static Message CheckKernel => Texts.Get();
    public static Message ApplyKernelSettings => Texts.Get();
    public static Message CheckSwap => Texts.Get();
    public static Message DisableSwap => Texts.Get();
    public static Message CheckFirewall => Texts.Get();

    public static Message ReadHostsEntries => Texts.Get();

    public static Message ResolveApiServerToVip(ClusterSpec spec) => Texts.Get([spec.ApiServerName, spec.VirtualIp]);

    public static Message ResolveApiServerToItself(ClusterSpec spec, ClusterMember master) =>
        Texts.Get([spec.ApiServerName, master.Address]);

    public static Message CheckPackage => Texts.Get();

    public static Message DownloadPackage(string address) => Texts.Get([address]);

    public static Message UploadPackage(OfflinePackage package, string archive) =>
        Texts.Get([package.FileName, package.Size / 1048576, archive, Texts.Variant("Fallback")]);

    public static Message UnpackPackage => Texts.Get();
    public static Message PackageAlreadyUnpacked => Texts.Get();

    public static Message PackageNotDownloaded(ClusterMember host, string? lastLine) =>
        Texts.Get([host.HostName, lastLine?.TrimEnd('.') ?? Texts.Variant("NoReason")]);

    public static Message CheckRuntime(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message InstallRuntime(IContainerRuntime runtime, PlanInput input) => Texts.Get([runtime.Name, runtime.Settings(input)]);

    public static Message RestartRuntime(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message RuntimeUnusable(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message RuntimeDoesNotFit(IContainerRuntime runtime, ClusterSpec spec, string state) =>
        Texts.Get([state, runtime.Advice(spec.Version, spec.CgroupDriver)]);

    public static Message RuntimeFits(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message RuntimeStartsSlowly => Texts.Get();
    public static Message CheckBinaries => Texts.Get();
    public static Message InstallBinaries => Texts.Get();

    public static Message CheckImages(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message ImportPackageImages(int count) => Texts.Get([count]);

    public static Message MasterFilesInput => Texts.Get();
    public static Message ReadSans => Texts.Get();

    public static Message TooManySans(int count) => Texts.Get([count]);

    public static Message InvalidSan(string name) => Texts.Get([InputText.Shown(name)]);

    public static Message CheckApiServer => Texts.Get();
    public static Message HealthyMaster => Texts.Get();
    public static Message NoMasterIsHealthy => Texts.Get();
    public static Message OwnApiServer => Texts.Get();
    public static Message ApiServerMustStayReady => Texts.Get();
    public static Message OwnApiServerStartsSlowly => Texts.Get();
    public static Message CheckConnections => Texts.Get();
    public static Message ConnectionsToClose => Texts.Get();
    public static Message ConnectionsStayOpen => Texts.Get();
    public static Message CheckLoadBalancer => Texts.Get();

    public static Message StartLoadBalancer(ClusterSpec spec, ClusterMember worker) =>
        Texts.Get([ApiLoadBalancer.Unit, spec.VirtualIp, worker.LoadBalancer == LoadBalancerKind.Ipvs ? "IPVS" : "nftables"]);

    public static Message CaCertificateInput => Texts.Get();
    public static Message CheckBalancerProgram => Texts.Get();
    public static Message StartBalancerProgram => Texts.Get();
    public static Message BalancerProgramInput => Texts.Get();
    public static Message BalancerProgramDoesNotRun => Texts.Get();

    public static Message CheckVip(ClusterSpec spec) => Texts.Get([spec.VirtualIp]);

    public static Message ApiServerThroughVip => Texts.Get();
    public static Message VipDoesNotRespond => Texts.Get();
    public static Message CheckKubectl => Texts.Get();
    public static Message ConfigureKubectlForRoot => Texts.Get();
    public static Message ListLeftovers => Texts.Get();
    public static Message ResetKubernetes => Texts.Get();
    public static Message RemoveLeftovers => Texts.Get();
    public static Message CompareWithOriginalState => Texts.Get();
    public static Message ReleaseHost => Texts.Get();
    public static Message ForeignHostSkipped => Texts.Get();
    public static Message UnusedHostSkipped => Texts.Get();
    public static Message ReinstalledHostSkipped => Texts.Get();
    public static Message HostIsClean => Texts.Get();
    public static Message HostWasOnlyClaimed => Texts.Get();
    public static Message OriginalStateLost => Texts.Get();
    public static Message RecordLost => Texts.Get();

    public static Message LeftoverFound(string leftover) => Texts.Get([leftover]);

    public static Message HostNotCleanYet => Texts.Get();

    public static Message DifferenceFound(string difference) => Texts.Get([difference]);

    public static Message CheckServices(IContainerRuntime runtime) => Texts.Get([runtime.Name]);

    public static Message StartServices => Texts.Get();
    public static Message NotJoined => Texts.Get();
    public static Message CleanHostTitle => Texts.Get();
    public static Message DeleteNodeTitle => Texts.Get();
    public static Message ClaimHostTitle => Texts.Get();
    public static Message ConfigureApiServerNameTitle => Texts.Get();
    public static Message ConfigureKernelTitle => Texts.Get();
    public static Message DisableSwapTitle => Texts.Get();
    public static Message OpenFirewallTitle => Texts.Get();
    public static Message CheckSettingsTitle => Texts.Get();
    public static Message ImportImagesTitle => Texts.Get();
    public static Message InstallContainerRuntimeTitle => Texts.Get();
    public static Message InstallKubernetesTitle => Texts.Get();
    public static Message InstallLoadBalancerTitle => Texts.Get();
    public static Message SendPackageTitle => Texts.Get();
    public static Message StartNodeServicesTitle => Texts.Get();

    public static Message VolumeInUse(string path) => Texts.Get([path]);
}
