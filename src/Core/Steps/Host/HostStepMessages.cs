using System.Globalization;
using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that prepare and clean a host, and of the commands that other steps share with them.</summary>
internal static class HostStepMessages
{
    public const string ReadOwner = "Read which panel and cluster the host belongs to";
    public const string FindKubernetes = "Check whether Kubernetes is installed on the host";
    public const string TakeOverHost = "Take over the host from another panel or cluster (only if an administrator requested it)";
    public const string ReadMachineId = "Read the machine ID";
    public const string CheckRecord = "Check whether the record of the host's original state exists";
    public const string RestoreRecord = "Restore that record from the panel's copy (only if the host lost it)";
    public const string RecordInput = "the record";
    public const string RecordHost = "Record on the host which cluster it belongs to, and its original state before the first change";
    public const string ReadRecord = "Read that record, to store it encrypted in the panel";
    public const string HostInUse = "The host is already in use";

    public const string PanelInstalled =
        $"A panel is installed on this host ({HostFactsScript.InstalledPanel}). "
        + "Its data would be deleted when the host leaves the cluster, so use another host.";

    public static string KubernetesFound(string path, bool isForeign) =>
        $"found {path} of {(isForeign ? "another panel's cluster" : "a previous Kubernetes installation")}. "
        + "Clean the host (kubeadm reset, then remove that file) and retry";

    public static string HostIsForeign(string[] mark) =>
        $"it belongs to {Owner(mark)}. Remove it there, or ask an administrator to take it over";

    public static string HostTakenOver(string user, string[] mark) => $"Taken over by {user} from {Owner(mark)}.";

    // A mark has the fields that ClaimHost.Owner reads. The last ones can be missing.
    private static string Owner(string[] mark) =>
        $"cluster {mark.ElementAtOrDefault(1)} of panel {mark[0]}{(mark.Length > 2 ? $", last written by {mark[2]}" : "")}";

    public static string PanelRecordUnusable(string reason) =>
        $"The panel's copy of this host's original state cannot be used: it {reason}.";

    public const string RecordCreatedAgain =
        "The host was reinstalled, so the panel has no record of its original state. Creating a new record.";

    public const string StoreRecord = "Store the record of the host's original state";

    public static string RecordRejected(string reason) => $"it {reason}. Check what fills {HostSnapshot.Directory} on the host";

    public const string AlreadyUpToDate = "Already up to date.";
    public const string ChangeHadNoEffect = "The change had no effect";

    public const string CheckKernel = "Check whether the settings are active and persist after a reboot";
    public const string ApplyKernelSettings =
        "Load the modules and set the values, now and at every boot, and keep NetworkManager away from the interfaces of pods";

    public const string CheckSwap = "Check whether swap is active now or after a reboot";
    public const string DisableSwap = "Disable swap, also in /etc/fstab";

    public const string CheckFirewall = "Check whether the host's firewall accepts the cluster's packets";

    public static string OpenFirewall(IReadOnlyList<string> ports, IPNetwork pods) =>
        $"Accept {string.Join(", ", ports)}, and everything from and to pods ({pods}), if firewalld or ufw is on";

    public const string ReadHostsEntries = "Read the panel's entries in /etc/hosts";

    public static string ResolveApiServerToVip(ClusterSpec spec) => $"Resolve {spec.ApiServerName} to the VIP {spec.VirtualIp}";

    public static string ResolveApiServerToItself(ClusterSpec spec, ClusterMember master) =>
        $"Resolve {spec.ApiServerName} to this master's own address {master.Address}";

    public const string CheckPackage = "Check whether the package is on the host";

    public static string DownloadPackage(string address) => $"Download the package from {address} on the host, verified by SHA-256";

    public static string UploadPackage(OfflinePackage package, string archive, bool isDownloadedFirst) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Send {package.FileName} ({package.Size / 1048576} MiB) to {archive}, verified by SHA-256"
                + $"{(isDownloadedFirst ? ", if the host could not download it" : "")}"
        );

    public const string UnpackPackage = "Unpack the package";
    public const string PackageAlreadyUnpacked = "The package is already unpacked.";

    public static string PackageNotDownloaded(ClusterMember host, string? lastLine) =>
        $"{host.HostName} could not download the package: {lastLine?.TrimEnd('.') ?? "it gave no reason"}. "
        + "The panel sends the missing part over SSH.";

    public static string CheckRuntime(IContainerRuntime runtime) =>
        $"Check whether {runtime.Name} runs with the required settings, and who installed it";

    public static string InstallRuntime(IContainerRuntime runtime, PlanInput input) =>
        $"Install {runtime.Name} from the package, with {runtime.Settings(input)}, and start it";

    public static string RestartRuntime(IContainerRuntime runtime) =>
        $"Restart {runtime.Name} (only if it does not respond, or its network configuration directory was deleted while it ran)";

    public static string RuntimeUnusable(IContainerRuntime runtime) => $"The installed {runtime.Name} cannot be used";

    public static string RuntimeDoesNotFit(IContainerRuntime runtime, ClusterSpec spec, string state) =>
        $"its state is: {state}. {runtime.Advice(spec.Version, spec.CgroupDriver)}; then retry";

    public static string RuntimeFits(IContainerRuntime runtime) => $"{runtime.Name} runs with the required settings.";

    public const string RuntimeStartsSlowly = "it is starting, or its configuration is invalid: see its journal";

    public const string CheckBinaries = "Check whether the package's binaries, CNI plugins and kubelet's unit are installed";
    public const string InstallBinaries =
        "Copy the binaries to /usr/bin and missing CNI plugins to /opt/cni/bin, install and enable kubelet's unit, "
        + "and set aside the CNI configurations of others until the host is cleaned";

    public static string CheckImages(IContainerRuntime runtime) => $"Check which of the package's images {runtime.Name} has";

    public static string ImportPackageImages(int count) => $"Import {count} images";

    public const string MasterFilesInput = "the files, as an archive";
    public const string ReadSans = "Read the names for the API servers' certificates from kubeadm's configuration";

    public static string TooManySans(int count) =>
        $"the ConfigMap kubeadm-config has {count} names in certSANs. Remove the ones that are not needed";

    public static string InvalidSan(string name) =>
        $"\"{InputText.Shown(name)}\" in the ConfigMap kubeadm-config (certSANs) "
        + "is neither an IP address nor a lowercase DNS name. Correct it there";

    public const string CheckApiServer = "Check whether the master's own API server is ready";
    public const string HealthyMaster = "a healthy master";
    public const string NoMasterIsHealthy = "the masters are unreachable, or their API servers are still starting";
    public const string OwnApiServer = "this master's own API server";
    public const string ApiServerMustStayReady = "it is ready, but could still restart";
    public const string OwnApiServerStartsSlowly = "its container is starting, or etcd on this host is still synchronizing";

    public const string CheckConnections = "Check for connections from this master to another master's API server";
    public const string ConnectionsToClose = "connections to other masters to close";
    public const string ConnectionsStayOpen = "kube-proxy on this master is being restarted";

    public const string CheckLoadBalancer = "Check whether the unit runs with the current list of masters";

    public static string StartLoadBalancer(ClusterSpec spec, ClusterMember worker) =>
        $"Install and start {ApiLoadBalancer.Unit}, which balances {spec.VirtualIp} over all masters "
        + $"with {(worker.LoadBalancer == LoadBalancerKind.Ipvs ? "IPVS" : "nftables")}";

    public const string CaCertificateInput = "the cluster's CA certificate";

    public const string CheckBalancerProgram = "Check whether the load balancer's program is up to date";
    public const string StartBalancerProgram =
        "Replace the load balancer's script with a program that uses less CPU time (only if it runs on this host)";
    public const string BalancerProgramInput = "the program, compressed";
    public const string BalancerProgramDoesNotRun = "The program does not run on this host, so the script continues.";

    public static string CheckVip(ClusterSpec spec) => $"Check the API server through the VIP {spec.VirtualIp}";

    public const string ApiServerThroughVip = "the API server through the VIP";
    public const string VipDoesNotRespond = "no master is ready, or a firewall blocks their port for this host";

    public const string CheckKubectl = "Check whether kubectl is configured for root";
    public const string ConfigureKubectlForRoot =
        "Copy the admin kubeconfig to /root/.kube/config, and install kubectl's bash completion; "
        + "cleaning the host restores the original files";

    public const string ListLeftovers = "List the cluster's leftovers on the host";
    public const string ResetKubernetes = "Stop kubelet and the containers, and run kubeadm reset without its etcd and cluster phases";
    public const string RemoveLeftovers =
        "Remove what the cluster left: load balancer, interfaces, routes, rules, binaries, directories; "
        + "restore the original files and settings";
    public const string CompareWithOriginalState = "Compare the host with its original state";
    public const string ReleaseHost = "Remove the panel's own directory, which releases the host";

    public const string ForeignHostSkipped = "Skipped: the host belongs to another panel or cluster.";
    public const string UnusedHostSkipped = "Skipped: nothing of the cluster is on this host.";
    public const string ReinstalledHostSkipped = "Skipped: the host was reinstalled, so nothing of the cluster is on it.";
    public const string HostIsClean = "The host is clean.";
    public const string HostWasOnlyClaimed = "The panel had only claimed the host and changed nothing else.";
    public const string OriginalStateLost = "The host's original state cannot be restored";
    public const string RecordLost =
        "its record of that state is lost, and its /etc/machine-id differs from the one the panel claimed. "
        + "Reinstall the host, or restore the previous machine ID";

    public static string LeftoverFound(string leftover) => $"To undo: {leftover}";

    public const string HostNotCleanYet = "The host is not clean yet";

    public static string DifferenceFound(string difference) => $"Differs from the original state: {difference}";

    public static string CheckServices(IContainerRuntime runtime) => $"Check whether {runtime.Name} and kubelet run";

    public const string StartServices = "Start and enable the services that do not run";
    public const string NotJoined = "It has not joined the cluster or was reset. Remove it and add it again.";
}
