using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Programs;

/// <summary>The images that a package's kubeadm names for a cluster, with their exact tags.</summary>
/// <param name="Present">Those that the package or the host has.</param>
/// <param name="Missing">Those that kubeadm would have to download.</param>
internal sealed record NeededImages(IReadOnlyList<string> Present, IReadOnlyList<string> Missing)
{
    private const int MaxImages = 100;
    private const int MaxLength = 512;

    /// <summary>Parses the output of <c>needed-images.sh</c>.</summary>
    /// <exception cref="FormatException">There are too many images, or a name is impossible.</exception>
    public static NeededImages Parse(string output, PackageManifest package)
    {
        var lines = HostAnswer.Lines(output);
        var present = lines["has"].Concat(package.Images).Select(ImageName.Full).ToHashSet();
        // kubeadm also prints notices. Runtimes list an image with a digest under another name.
        var names = lines["needs"].Where(l => !l.AsSpan().ContainsAny(' ', '@'));
        var needed = HostAnswer
            .List(ProgramsMessages.Image, names, MaxImages)
            .Select(i => ImageName.Full(HostAnswer.Text(ProgramsMessages.Image, i, MaxLength)))
            .ToLookup(present.Contains);
        return new([.. needed[true]], [.. needed[false]]);
    }

    /// <summary>The image of a program, or null if it is not present.</summary>
    public string? Of(string program) => Present.FirstOrDefault(i => i.Contains($"/{program}:", StringComparison.Ordinal));
}
