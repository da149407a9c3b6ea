using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Runtime;

/// <summary>The differences between container runtimes on hosts. Steps do not depend on a particular runtime.</summary>
/// <remarks>Scripts run as root with programs in <c>PATH</c>. Those that change the host run behind the fence.</remarks>
internal interface IContainerRuntime
{
    /// <summary>The name for users.</summary>
    string Name { get; }

    /// <summary>The program that shows that a host has the runtime.</summary>
    string Program { get; }

    /// <summary>The systemd unit, without <c>.service</c>.</summary>
    string Unit { get; }

    /// <summary>The directory of images and containers.</summary>
    string Data { get; }

    /// <summary>Files and directories that the runtime creates.</summary>
    IReadOnlyList<string> Trees { get; }

    /// <summary>Shell patterns for what it stores in them. Cleaning deletes this with a runtime that the panel has installed.</summary>
    IEnumerable<string> Content { get; }

    /// <summary>An extended regular expression for the paths that <see cref="Install"/> writes and the runtime needs.</summary>
    string InstalledFiles { get; }

    /// <summary>The shell function <c>UNIT_users</c>, which prints what others have in it, or fails if it cannot tell.</summary>
    string UsersFunction { get; }

    /// <summary>What <c>heal-runtime.sh</c> needs to try the runtime, and to remove images.</summary>
    string HealingFunctions { get; }

    /// <summary>The runtime's mirrors, CAs and logins.</summary>
    IRegistryConfiguration Registries { get; }

    /// <summary>The settings that the plan mentions, for users.</summary>
    Message Settings(PlanInput input);

    /// <summary>The socket in the form that a version of kubeadm expects.</summary>
    string Socket(KubernetesVersion version);

    /// <summary>
    /// A script for hosts that have the program. It runs after <c>whose=ours</c> or <c>whose=foreign</c>, and prints that word and what
    /// does not fit the cluster, or nothing.
    /// </summary>
    string Judge(PlanInput input);

    /// <summary>A script for a node's health that names settings which no longer fit kubelet. Empty if the panel compares none.</summary>
    string Health(ClusterSpec spec) => "";

    /// <summary>What does not fit the cluster in a runtime that the host has, as <see cref="Judge"/> prints it. Null if it fits.</summary>
    Message? WhyUnfit(InstalledRuntime installed, KubernetesVersion version, CgroupDriver driver);

    /// <summary>What users can do about an existing runtime that does not fit.</summary>
    Message Advice(KubernetesVersion version, CgroupDriver driver);

    /// <summary>True if kubelet can use the version of a runtime that the host has, with the right settings.</summary>
    bool IsUsable(InstalledRuntime installed, KubernetesVersion version);

    /// <summary>Makes a runtime that the host has fit the cluster, except for its version. Null if users must do it.</summary>
    HostFix? Adapt(InstalledRuntime installed, CgroupDriver driver);

    /// <summary>
    /// Sets a runtime that the host has aside, so that the deployment installs the package's. Null if it is not safe.
    /// </summary>
    HostFix? SetAside { get; }

    /// <summary>A script that installs, configures and starts the runtime from the package. It needs the function <c>keep</c>.</summary>
    string Install(PlanInput input);

    /// <summary>A command that prints the names of all images, as <see cref="RemoveImage"/> accepts them.</summary>
    string ListImages { get; }

    /// <summary>A command that prints the IDs of all images, unless <see cref="ListImages"/> does.</summary>
    string ListImageIds => ":";

    /// <summary>A command that prints the cluster's images on a host that had the runtime before.</summary>
    string ClusterImages { get; }

    /// <summary>The shell function <c>missing</c>, which prints the name of an image that the host lacks, or nothing.</summary>
    string MissingFunction(IEnumerable<string> images);

    /// <summary>A script that imports the package's images. It needs the functions <c>each_archive</c> and <c>decompress</c>.</summary>
    string Import(PackageManifest package, NodeRole role);

    /// <summary>
    /// A script that imports other images than the package's. Unless it unpacks them, the runtime may do so when a pod first needs them.
    /// </summary>
    string Import(IEnumerable<string> images, string architecture, bool unpacks);

    /// <summary>The name of an image as <see cref="ListImages"/> prints it.</summary>
    string ListedName(string image);

    /// <summary>
    /// A script for a runtime that stays during an upgrade. It lets the runtime use the package's pause image, unless others may need its
    /// settings, and sets <c>pause</c> to the one that it uses, or to nothing if kubelet's flags choose it.
    /// </summary>
    string UsePauseImage(PackageManifest package);

    /// <summary>A command that downloads the image whose name follows it.</summary>
    string PullImage { get; }

    /// <summary>A command that writes the images whose names follow it into the archive <c>$file</c>.</summary>
    string ExportImages { get; }

    /// <summary>A command that removes the image whose name follows it.</summary>
    string RemoveImage { get; }

    /// <summary>
    /// A command that runs <c>$program</c> of <c>$image</c> with the arguments that follow it, without a network, and leaves no container.
    /// </summary>
    string RunProgram { get; }

    /// <summary>
    /// Functions for one container of <c>$image</c> without network, with one CPU and <c>$memory</c> bytes, that sees <c>$work</c> as
    /// <c>/work</c>. <c>sandbox COMMAND…</c> runs it, <c>in_sandbox COMMAND…</c> runs more in it, and <c>end_sandbox</c> removes it.
    /// </summary>
    string Sandbox { get; }

    /// <summary>A command that prints additional kubelet flags for the host's runtime, or null.</summary>
    string? KubeletFlags { get; }

    /// <summary>A script that removes all pods after kubelet has stopped.</summary>
    string EndPods { get; }

    /// <summary>A script that stops and disables a runtime that the panel has installed, with all its containers.</summary>
    string Stop { get; }
}
