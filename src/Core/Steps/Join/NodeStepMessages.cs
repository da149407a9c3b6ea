using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>The sentences of the steps that create, verify and remove nodes, in the order of a node's life.</summary>
internal static class NodeStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(NodeStepMessages));

    public static Message CheckInit => Texts.Get();
    public static Message UndoInit => Texts.Get();

    public static Message WriteFilesForInit(int years) => Texts.Get([Years(years)]);

    public static Message RunInit => Texts.Get();
    public static Message ReadKubeconfig => Texts.Get();
    public static Message IncompleteInitFound => Texts.Get();
    public static Message ControlPlaneIncomplete => Texts.Get();

    public static Message StateAfterKubeadm(string state) => Texts.Get([state]);

    public static Message ApiServerReadiness => Texts.Get();
    public static Message ApiServerStarting => Texts.Get();
    public static Message KubeconfigStored => Texts.Get();

    public static Message AdaptPodNetwork(string manifest) => Texts.Get([manifest]);

    public static Message ApplyPodNetwork(string manifest) => Texts.Get([manifest]);

    public static Message CheckPodNetwork => Texts.Get();
    public static Message CheckJoinOfMaster => Texts.Get();
    public static Message CheckJoinOfWorker => Texts.Get();
    public static Message CreateJoinToken => Texts.Get();
    public static Message ReadCaCertificate => Texts.Get();
    public static Message ReadKeysForMaster => Texts.Get();
    public static Message SaveEtcdSnapshot => Texts.Get();
    public static Message RemoveIncompleteEtcdMember => Texts.Get();
    public static Message CheckEtcdRestore => Texts.Get();
    public static Message RestoreEtcdQuorum => Texts.Get();
    public static Message RemoveNodeOfIncompleteJoin => Texts.Get();
    public static Message UndoIncompleteJoin => Texts.Get();

    public static Message ResolveToHealthyMaster(string apiServerName) => Texts.Get([apiServerName]);

    public static Message AddressOfHealthyMaster => Texts.Get();
    public static Message WriteKeysAndCertificates => Texts.Get();
    public static Message WriteKeys => Texts.Get();
    public static Message WriteKubeletFiles => Texts.Get();
    public static Message RunJoinOfMaster => Texts.Get();

    public static Message RunJoinUntilVote => Texts.Get();

    public static Message RunRestOfJoin => Texts.Get();
    public static Message RunJoinOfWorker => Texts.Get();
    public static Message TokenAndCa => Texts.Get();

    public static Message ResolveToOwnApiServer(string apiServerName) => Texts.Get([apiServerName]);

    public static Message ResolveToOwnAddress(string apiServerName) => Texts.Get([apiServerName]);

    public static Message RestartClients => Texts.Get();
    public static Message HostHasJoined => Texts.Get();
    public static Message IncompleteJoinFound => Texts.Get();

    public static Message IncompleteEtcdRestoreFound(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message EtcdQuorumLost(ClusterMember master, ClusterMember neverStarted) =>
        Texts.Get([master.HostName, neverStarted.HostName]);

    public static Message EtcdHealthBeforeUndo => Texts.Get();
    public static Message IncompleteJoinRemains => Texts.Get();
    public static Message FilesOfJoinRemain => Texts.Get();

    public static Message JoiningThrough(ClusterMember master) => Texts.Get([master.HostName]);

    public static Message EtcdHealthBeforeJoin => Texts.Get();
    public static Message ConfigurationRejected => Texts.Get();

    public static Message RejectedNotUndone(Message error) => Texts.Get([error]);

    public static Message CheckKubeletRejection => Texts.Get();
    public static Message KubeletRejectsConfiguration => Texts.Get();

    public static Message JoinRepeated(Message error) => Texts.Get([error]);

    public static Message KubeletStoppedAfterJoin => Texts.Get();

    public static Message KubeProxyRestartedAgain(string why) => Texts.Get([why]);

    public static Message CheckNode => Texts.Get();
    public static Message RestartKubeletToRegister => Texts.Get();
    public static Message CheckSocket => Texts.Get();
    public static Message AnnotateSocket => Texts.Get();
    public static Message CheckMarked => Texts.Get();

    public static Message MarkAsMaster(ClusterMember master) => Texts.Get([master.NodeName]);

    public static Message CheckLabels => Texts.Get();

    public static Message SetLabels(ClusterMember node, IEnumerable<NodeLabel> labels) => Texts.Get([node.NodeName, labels]);

    public static Message NodeRegistered(string node) => Texts.Get([node]);

    public static Message NodeRegistration => Texts.Get();
    public static Message KubeletCannotRegister => Texts.Get();
    public static Message NodeMissing => Texts.Get();
    public static Message ReadNodeState => Texts.Get();
    public static Message CheckOwnPodNetwork => Texts.Get();
    public static Message CheckLeasesOfLeaders => Texts.Get();
    public static Message ReleaseExpiredLeases => Texts.Get();
    public static Message LeasesOfLeaders => Texts.Get();
    public static Message LeaderHasExited => Texts.Get();
    public static Message CheckOwnEtcd => Texts.Get();
    public static Message RestartKubeletForEtcd => Texts.Get();
    public static Message ReadHostRecord => Texts.Get();
    public static Message ReadPodLog => Texts.Get();
    public static Message AllowPodLogs => Texts.Get();
    public static Message LogOfPod => Texts.Get();
    public static Message KubeletPortBlocked => Texts.Get();
    public static Message PodLogsForbidden => Texts.Get();
    public static Message QueryDns => Texts.Get();
    public static Message DnsQuery => Texts.Get();
    public static Message OwnEtcd => Texts.Get();
    public static Message EtcdNotStarting => Texts.Get();
    public static Message EtcdPodRejected => Texts.Get();

    public static Message NodeReadiness(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message PodNetworkStarting => Texts.Get();
    public static Message NodeState => Texts.Get();
    public static Message ReadyCondition => Texts.Get();
    public static Message LeaseTime => Texts.Get();

    public static Message NodeNotReady(string condition) => Texts.Get([condition]);

    public static Message NodeStateMissing => Texts.Get();

    public static Message LeaseNotRenewed(string lastRenewal) => Texts.Get([lastRenewal]);

    public static Message DnsResponse(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message DnsStartingOrBlocked => Texts.Get();

    public static Message DnsAnswerWrong(string name, IReadOnlyList<string> addresses, string expected) =>
        Texts.Get([name, addresses, expected]);

    public static Message PodNetworkMissing(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message HostRecordLost => Texts.Get();
    public static Message ReadNodeNames => Texts.Get();
    public static Message NodesDifferFromPlan => Texts.Get();

    public static Message PlannedAndFoundNodes(IReadOnlyList<string> planned, IReadOnlyList<string> found) => Texts.Get([planned, found]);

    public static Message EtcdHealthOfAllMasters => Texts.Get();
    public static Message EtcdMemberStartingOrOverloaded => Texts.Get();

    public static Message ClusterHealthy(int nodes, int etcdMembers) => Texts.Get([nodes, etcdMembers]);

    public static Message OwnPodNetworkNeeded(string podCidr) => Texts.Get([podCidr]);

    public static Message CheckOwnerOfNode(ClusterMember twin) => Texts.Get([twin.NodeName, twin.HostName]);

    public static Message NodeBelongsToTwin(ClusterMember twin) => Texts.Get([twin.NodeName, twin.HostName, twin.Address]);

    public static Message CordonNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message DeletePods(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message EvictPods(ClusterMember node, int minutes) => Texts.Get([node.NodeName, minutes]);

    public static Message ReadBlockingBudgets => Texts.Get();
    public static Message NodeGoneBeforeDrain => Texts.Get();

    public static Message PodEviction(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message BudgetList => Texts.Get();
    public static Message FinalizerStays => Texts.Get();

    public static Message BudgetBlocksEviction(string budget, long healthy, long required) => Texts.Get([budget, healthy, required]);

    public static Message DeleteNode(ClusterMember node) => Texts.Get([node.NodeName]);

    public static Message RemoveFromClusterStatus(ClusterMember master) => Texts.Get([master.NodeName]);

    public static Message CheckNodeDeleted => Texts.Get();
    public static Message NodeDeletion => Texts.Get();
    public static Message KubeletRegisteredAgain => Texts.Get();

    public static Message NodeStillExists(string node) => Texts.Get([node]);

    private static Message Years(int years) => years == 1 ? Texts.Variant("One") : Texts.Get([years]);

    public static Message ConfigureKubectlTitle => Texts.Get();
    public static Message JoinControlPlaneTitle => Texts.Get();

    public static Message FinishJoinsTitle => Texts.Get();
    public static Message JoinWorkerTitle => Texts.Get();
    public static Message RegisterNodeTitle => Texts.Get();
    public static Message RunKubeadmInitTitle => Texts.Get();
    public static Message UseOwnApiServerTitle => Texts.Get();
    public static Message VerifyClusterTitle => Texts.Get();
    public static Message VerifyNodeTitle => Texts.Get();

    public static Message AllowJoinsTitle => Texts.Get();

    public static Message TryJoinToken => Texts.Get();

    public static Message JoinTokenRefused(string words) => Texts.Get([words]);

    public static Message CreateJoinObjects => Texts.Get();

    public static Message JoinPermissions => Texts.Get();

    public static Message JoinPermissionsTaken => Texts.Get();
}
