using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that create, verify and remove nodes, in the order of a node's life.</summary>
internal static class NodeStepMessages
{
    public const string CheckInit = "Check the state of kubeadm init on this master";
    public const string UndoInit = "Undo an incomplete kubeadm init (only if there is one)";

    public static string WriteFilesForInit(int years) =>
        $"Write CAs, certificates, keys and kubeconfigs that the panel created, valid for {Years(years)}, "
        + "to an empty /etc/kubernetes/pki, and kubelet's to its own folder; kubeadm and kubelet keep them";

    public const string RunInit = "Run kubeadm init";
    public const string ReadKubeconfig = "Read the admin kubeconfig, to store it encrypted in the panel";
    public const string IncompleteInitFound = "Found an incomplete kubeadm init. Undoing it and running it again.";
    public const string ControlPlaneIncomplete = "The control plane is incomplete after kubeadm init";

    public static string StateAfterKubeadm(string state) => $"its state is: {state}";

    public const string ApiServerReadiness = "the API server's /readyz";
    public const string ApiServerStarting = "its container is starting, or etcd's disk is slow";
    public const string KubeconfigStored = "The API server is ready; the admin kubeconfig is stored.";

    public static string AdaptPodNetwork(string manifest) => $"Adapt {manifest} to this cluster";

    public static string ApplyPodNetwork(string manifest) => $"Apply the package's {manifest} with kubectl";

    public const string CheckPodNetwork = "Check whether all resources of the manifest exist";

    public const string CheckJoinOfMaster = "Check whether this host has joined as a master";
    public const string CheckJoinOfWorker = "Check whether this host has joined as a worker";
    public const string CreateJoinToken = "Create a join token that is valid for 15 minutes";
    public const string ReadClusterInfo = "Read the ConfigMap cluster-info, by which a joining node recognizes the cluster";
    public const string SignClusterInfo = "Sign the ConfigMap with the token, so that the join does not wait for the controller manager";
    public const string TokenIdAndSignature = "the token's ID and the signature";
    public const string ReadCaCertificate = "Read the cluster's CA certificate";
    public const string ReadKeysForMaster = "Read the CA and service account keys, to copy them to the joining master";
    public const string SaveEtcdSnapshot = "Save a snapshot of etcd";
    public const string RemoveIncompleteEtcdMember =
        "Save a snapshot of etcd, then remove the incomplete member (only if there is one and the quorum allows it)";
    public const string CheckEtcdRestore = "Check for an incomplete restore of etcd";
    public const string RestoreEtcdQuorum =
        "Restore etcd from this master's data with this master as the only member, and keep a copy of the old data "
        + "(only if a member that was added but never started cost etcd its quorum)";
    public const string RemoveNodeOfIncompleteJoin = "Remove the Node of an incomplete join (only if there is one)";
    public const string UndoIncompleteJoin = "Undo an incomplete join on the host (only if there is one)";

    public static string ResolveToHealthyMaster(string apiServerName) =>
        $"Resolve {apiServerName} to a healthy master while this one joins";

    public const string AddressOfHealthyMaster = "the healthy master's address";
    public const string WriteKeysAndCertificates =
        "Write the CA and service account keys, with certificates and kubeconfigs that the panel signed, "
        + "to an empty /etc/kubernetes/pki, and kubelet's to its own folder; kubeadm and kubelet keep them";
    public const string WriteKeys =
        "Write the CA and service account keys to an empty /etc/kubernetes/pki, and kubelet's serving certificate, which the panel signed, "
        + "to its own folder, readable only by root";
    public const string WriteKubeletFiles =
        "Write kubelet's certificates, which the panel signed, so that kubelet need not wait or restart for them";
    public const string RunJoinOfMaster = "Run kubeadm join as a master";
    public const string RunJoinOfWorker = "Run kubeadm join as a worker, through the VIP";
    public const string TokenAndCaHash = "a join token and the CA's hash";

    public static string ResolveToOwnApiServer(string apiServerName) =>
        $"Resolve {apiServerName} to this master's own API server, also in pods that copied the old hosts file, and close the connections "
        + "to other API servers";

    public static string ResolveToOwnAddress(string apiServerName) =>
        $"Resolve {apiServerName} to this master's own address again, also if the join is stopped";

    public const string RestartClients = "Restart kubelet and this node's kube-proxy (only if they still use another master's API server)";

    public const string HostHasJoined = "The host has joined.";
    public const string IncompleteJoinFound = "Found an incomplete join. Undoing it and joining again.";

    public static string IncompleteEtcdRestoreFound(ClusterMember master) =>
        $"Found an incomplete restore of etcd on {master.HostName}. Completing it.";

    public static string EtcdQuorumLost(ClusterMember master, ClusterMember neverStarted) =>
        $"etcd on {master.HostName} has lost its quorum: the member of {neverStarted.HostName} was added but never started. "
        + $"Restoring etcd from the data of {master.HostName}, which becomes its only member.";

    public const string EtcdMemberNotRemovable = "The incomplete etcd member cannot be removed";
    public const string IncompleteJoinRemains = "The incomplete join could not be undone";
    public const string FilesOfJoinRemain = "files are left in /etc/kubernetes or /var/lib/etcd/member. Remove them on the host and retry";

    public static string JoiningThrough(ClusterMember master) => $"Joining through {master.HostName}.";

    public const string EtcdHealthBeforeJoin = "every etcd member to be healthy, before one is added";

    public const string ConfigurationRejected =
        "A program rejects its configuration. Undoing what kubeadm did on this host. Correct the setting or file that the error names.";

    public static string RejectedNotUndone(string error) => $"Not everything was undone. A retry undoes the rest first. {error}";

    public const string CheckKubeletRejection = "Check whether kubelet rejects its configuration";
    public const string KubeletRejectsConfiguration = "kubelet rejects its configuration";

    public static string JoinRepeated(string error) => $"{error} Checking the host and trying again: a master may have been unreachable.";

    public const string KubeletStoppedAfterJoin = "kubeadm join succeeded, but kubelet does not run";

    public static string KubeProxyRestartedAgain(string why) => $"Restarting kube-proxy again: {why}";

    public const string CheckNode = "Check whether the node exists";
    public const string RestartKubeletToRegister = "Restart kubelet, which registers its Node (only if the Node is missing)";

    public const string CheckSocket = "Find Nodes without kubeadm's annotation for the container runtime";
    public const string AnnotateSocket = "Add this annotation, which kubeadm needs for upgrades";
    public const string CheckMarked = "Check whether the Node is marked as a master";

    public static string MarkAsMaster(ClusterMember master) => $"Mark {master.NodeName} as a master: labels and taint";

    public const string CheckLabels = "Check the node's labels and taints";

    public static string SetLabels(ClusterMember node, IEnumerable<NodeLabel> labels) =>
        $"Change labels and taints of node {node.NodeName}: {string.Join(", ", labels)}";

    public static string NodeRegistered(string node) => $"{node} is registered.";

    public const string NodeRegistration = "the Node to be registered";
    public const string KubeletCannotRegister = "kubelet does not start, or the API server rejects its certificate: see its journal";
    public const string NodeMissing = "it does not exist";

    public const string ReadNodeState = "Read the node's Ready condition and when its Lease was renewed";
    public const string CheckOwnPodNetwork = "Check whether your pod network is installed";
    public const string CheckLeasesOfLeaders = "Check whether the controller manager and the scheduler still renew their Leases";
    public const string ReleaseExpiredLeases =
        "Release their Leases if they expired while etcd had no quorum, so that new leaders start at once";
    public const string LeasesOfLeaders = "the Leases of the controller manager and the scheduler to be renewed or to expire";
    public const string LeaderHasExited = "the leader exited while etcd had no quorum";

    public const string CheckOwnEtcd = "Check whether this master's etcd responds";
    public const string RestartKubeletForEtcd =
        "Restart kubelet (only if it rejected etcd's static pod because it had not read the disk size yet)";
    public const string ReadHostRecord =
        "Read the record of the host's original state, with the files changed since, to store it encrypted in the panel";

    public const string ReadPodLog = "Read the log of a pod through this master's API server";
    public const string AllowPodLogs = "Allow API servers to read logs and run commands in pods (only if kubeadm has not done it)";
    public const string LogOfPod = "this master's API server to read the log of a pod";
    public const string KubeletPortBlocked = "a firewall blocks port 10250, or kubelet is restarting";
    public const string PodLogsForbidden =
        "kubelet forbids the API server to read logs: the ClusterRoleBinding kubeadm:apiserver-kubelet-client is missing. Creating it.";

    public const string QueryDns = "Query cluster DNS from the host (only if its SSH server forbids forwarding)";
    public const string DnsQuery = "the query";

    public const string OwnEtcd = "this master's etcd";
    public const string EtcdNotStarting = "its container does not start: see kubelet's journal";
    public const string EtcdPodRejected =
        "kubelet rejected etcd's static pod because it had not read the disk size yet. Restarting kubelet.";

    public static string NodeReadiness(ClusterMember node) => $"{node.NodeName} to be Ready with a fresh Lease";

    public const string PodNetworkStarting = "the pod network's pod is still starting on it, or its image is missing";
    public const string NodeState = "The node's state";
    public const string ReadyCondition = "the Ready condition";
    public const string LeaseTime = "the Lease's time";

    public static string NodeNotReady(string condition) => $"its Ready condition is {condition}";

    public static string LeaseNotRenewed(string lastRenewal) => $"its Lease was last renewed at {lastRenewal}, before this step";

    public static string DnsResponse(ClusterMember node) => $"cluster DNS to respond to {node.NodeName}";

    public const string DnsStartingOrBlocked = "CoreDNS is still starting, or pod traffic between nodes is dropped";

    public static string DnsAnswerWrong(string name, IReadOnlyList<string> addresses, string expected) =>
        $"{name} is [{string.Join(", ", addresses)}], not {expected}";

    public static string PodNetworkMissing(ClusterMember node) =>
        $"The cluster has no pod network yet. {node.NodeName} becomes Ready after you install one.";

    public const string HostRecordLost = "The host lost the record of its original state. Restoring it from the panel's copy.";

    public const string ReadNodeNames = "Read the names of all nodes";
    public const string NodesDifferFromPlan = "The cluster's nodes differ from the plan";

    public static string PlannedAndFoundNodes(IReadOnlyList<string> planned, IReadOnlyList<string> found) =>
        $"planned: {string.Join(", ", planned)}; found: {string.Join(", ", found)}";

    public const string EtcdHealthOfAllMasters = "all masters to be healthy etcd members";
    public const string EtcdMemberStartingOrOverloaded = "a member is starting, or its host is overloaded";

    public static string ClusterHealthy(int nodes, int etcdMembers) =>
        string.Create(CultureInfo.InvariantCulture, $"{nodes} nodes, {etcdMembers} etcd members, all healthy.");

    public static string OwnPodNetworkNeeded(string podCidr) =>
        $"Now install your pod network with kubectl apply -f FILE. Its Pod CIDR must be {podCidr}. Nodes are NotReady until it runs.";

    public static string CheckOwnerOfNode(ClusterMember twin) =>
        $"Check which host the Node {twin.NodeName} belongs to: {twin.HostName} has the same node name and stays";

    public static string NodeBelongsToTwin(ClusterMember twin) =>
        $"Skipped: the Node {twin.NodeName} belongs to {twin.HostName} at {twin.Address}, which stays in the cluster.";

    public static string CordonNode(ClusterMember node) => $"Cordon {node.NodeName}: no new pods";

    public static string DeletePods(ClusterMember node) => $"Delete the pods of {node.NodeName}, ignoring PodDisruptionBudgets";

    public static string EvictPods(ClusterMember node, int minutes) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Evict the pods of {node.NodeName}, respecting PodDisruptionBudgets, for at most {minutes} minutes"
        );

    public const string ReadBlockingBudgets = "Read which PodDisruptionBudgets block evictions";
    public const string NodeGoneBeforeDrain = "The node no longer exists.";

    public static string PodEviction(ClusterMember node) => $"the pods of {node.NodeName} to be evicted";

    public const string EvictionBlockedOrSlow = "a PodDisruptionBudget blocks the eviction, or a pod terminates slowly";
    public const string BudgetList = "The list of PodDisruptionBudgets";
    public const string BudgetWord = "a PodDisruptionBudget";

    public static string BudgetBlocksEviction(string budget, string healthy, string required) =>
        $"PodDisruptionBudget {budget} blocks the eviction: {healthy} of its pods are healthy, {required} are required.";

    public static string DeleteNode(ClusterMember node) => $"Delete the Node {node.NodeName}";

    public static string RemoveFromClusterStatus(ClusterMember master) => $"Remove {master.NodeName} from kubeadm's ClusterStatus";

    public const string CheckNodeDeleted = "Check whether the Node is deleted";
    public const string NodeDeletion = "the Node to be deleted";
    public const string KubeletRegisteredAgain = "its kubelet still runs and registered it again";

    public static string NodeStillExists(string node) => $"{node} still exists";

    private static string Years(int years) => years == 1 ? "a year" : string.Create(CultureInfo.InvariantCulture, $"{years} years");
}
