using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Runtime;

/// <summary>
/// Scripts that pin images in containerd. On a full disk, kubelet deletes the other unused ones, and a host without a registry cannot get
/// them again. Versions of either that know no pins ignore the label.
/// </summary>
internal static class ImagePins
{
    /// <summary>Unpins the images whose names it reads.</summary>
    public static string Unpin { get; } = ShellScript.Text("unpin-images");

    /// <summary>Unpins all images that the panel has pinned.</summary>
    public static string UnpinAll { get; } = ShellScript.Text("unpin-all-images");

    public static bool ExistIn(ClusterSpec spec) => ContainerRuntimes.Of(spec) is Containerd;

    /// <summary>A warning if kubelet can delete the owner's images. No patch before Kubernetes 1.25 knows pins.</summary>
    public static Message? WhyUnsafe(ClusterSpec spec) =>
        spec.Images is null || (ExistIn(spec) && spec.Version.IsAtLeast(1, 25)) ? null : ImageMessages.NotPinned;

    /// <summary>The shell functions <c>pinned</c> and <c>set_pins</c>. Without pins, every image counts as pinned.</summary>
    public static string Functions(ClusterSpec spec) =>
        ExistIn(spec) ? ShellScript.Text("pin-functions") : $"pinned() {{ {ContainerRuntimes.Of(spec).ListImages}; }}\nset_pins() {{ :; }}";

    /// <summary>Prints the first of the images that is not pinned, and ends the script then.</summary>
    public static string Check(IEnumerable<string> images) =>
        ShellScript.Text("check-pins", ("UNPINNED", Unpinned(images)), ("NOT_PINNED", RuntimeMessages.NotPinned.English));

    public static string Pin(IEnumerable<string> images) => ShellScript.Text("pin-images", ("UNPINNED", Unpinned(images)));

    /// <summary>Prints the images that the panel has pinned, except for the pause image that containerd uses.</summary>
    public static string List { get; } = ShellScript.Text("list-pins");

    private static string Unpinned(IEnumerable<string> images) =>
        ShellScript.Text("unpinned-images", ("IMAGES", string.Join(' ', images.Select(i => ShellText.Quote(ImageName.Full(i))))));
}
