using System.Formats.Tar;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Collects the content of a package while it is read. <see cref="PackageCheck"/> checks it at the end.</summary>
/// <param name="position">Returns how many bytes of the compressed package were read.</param>
/// <param name="unpacks">Returns whether to unpack the image layer with this name. This takes several times as long as skipping it.</param>
/// <param name="cancellationToken">Cancels the reading.</param>
internal sealed class PackageLayout(Func<long> position, Func<string, bool> unpacks, CancellationToken cancellationToken)
{
    /// <summary>The folder that contains all files of a package.</summary>
    public const string Root = "kube";

    private const string Images = "images/images.tar";
    private const string OldCni = "conf/calico.yaml";
    private const int MaxEntries = ArchiveLimits.PackageEntries;

    private readonly NameBudget _names = new(PackageFileMessages.Itself);
    private readonly Dictionary<string, string> _links = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _texts = new(StringComparer.Ordinal);
    private int _entries;
    private int _manifests;

    /// <summary>Length of each file, by its path below the root.</summary>
    public SortedDictionary<string, long> Files { get; } = new(StringComparer.Ordinal);

    /// <summary>Entries outside the root. Hosts ignore them.</summary>
    public SortedSet<string> Foreign { get; } = new(StringComparer.Ordinal);

    /// <summary>Programs in <c>bin/</c>, and the daemons of runtime archives, by path.</summary>
    public SortedDictionary<string, ProgramFile> Programs { get; } = new(StringComparer.Ordinal);

    public AddOnFiles AddOns { get; } = new();

    /// <summary>The images, or null if there are none.</summary>
    public ImageArchive? ImageArchive { get; private set; }

    /// <summary>CNI manifests from their own folder, or else from the location in older packages.</summary>
    public IReadOnlyList<string> CniManifests => Files.Keys.Where(IsCniManifest).DefaultIfEmpty(OldCni).Where(Files.ContainsKey).ToList();

    /// <summary>Kubelet's units and their texts.</summary>
    public IEnumerable<KeyValuePair<string, string>> KubeletUnits => _texts.Where(t => IsKubeletUnit(t.Key));

    /// <summary>True for the archive of a container runtime.</summary>
    public static bool IsRuntime(string file) =>
        file == "docker/docker.tgz"
        || (
            file.StartsWith("containerd/cri-containerd-cni-linux", StringComparison.Ordinal)
            && file.EndsWith(".tar.gz", StringComparison.Ordinal)
        );

    /// <summary>The text of a file, or null if it is missing or not text.</summary>
    public string? Text(string file) => _texts.GetValueOrDefault(file);

    /// <summary>True if the file, or the file that a link leads to, exists and is not empty.</summary>
    public bool Has(string file)
    {
        for (var hops = 0; hops < 10 && _links.TryGetValue(file, out var target); hops++)
        {
            file = target;
        }

        return Files.GetValueOrDefault(file) > 0;
    }

    /// <summary>Adds the next entry and reads it to its end.</summary>
    /// <exception cref="PackageProblemException">The entry is not allowed in a package.</exception>
    public void Add(TarEntry entry)
    {
        if (++_entries > MaxEntries)
        {
            throw new PackageProblemException(PackageFileMessages.TooManyFiles(MaxEntries));
        }

        _names.Count(entry);
        if (
            entry.EntryType == TarEntryType.GlobalExtendedAttributes
            || EntryName.Clean(entry.Name, PackageFileMessages.Itself) is not { Length: > 0 } name
        )
        {
            return;
        }

        if (name != Root && !name.StartsWith(Root + "/", StringComparison.Ordinal))
        {
            Foreign.Add(name);
            return;
        }

        var file = name[Math.Min(Root.Length + 1, name.Length)..];
        switch (entry.EntryType)
        {
            case TarEntryType.Directory or TarEntryType.DirectoryList:
                break;
            case TarEntryType.SymbolicLink or TarEntryType.HardLink:
                var target = EntryName.Follow(
                    name,
                    entry.LinkName,
                    entry.EntryType == TarEntryType.HardLink,
                    PackageFileMessages.Itself,
                    floor: 1
                );
                _links[file] = target[Math.Min(Root.Length + 1, target.Length)..];
                break;
            case TarEntryType.RegularFile or TarEntryType.V7RegularFile or TarEntryType.ContiguousFile:
                Files[file] = entry.Length;
                if (entry.DataStream is { } data)
                {
                    Read(file, data, entry.Length);
                    data.CopyTo(Stream.Null, GzipContent.BufferSize);
                }

                break;
            default:
                throw new PackageProblemException(PackageFileMessages.SpecialFile(name, entry.EntryType));
        }
    }

    // Archives from macOS contain a second file "._NAME" for every file.
    private static bool IsCniManifest(string file) =>
        file.StartsWith("conf/net/", StringComparison.Ordinal)
        && file["conf/net/".Length..] is var name
        && !name.Contains('/')
        && !name.StartsWith("._", StringComparison.Ordinal)
        && (name.EndsWith(".yaml", StringComparison.Ordinal) || name.EndsWith(".yml", StringComparison.Ordinal));

    private void Read(string file, Stream data, long length)
    {
        switch (file)
        {
            case Images:
                ImageArchive = Within(file, () =>
                    Packages.ImageArchive.Read(Packages.ImageArchive.Name, data, position, unpacks, cancellationToken)
                );
                break;
            case var runtime when IsRuntime(runtime):
                Programs[file] = Within(file, () => RuntimeArchive.ReadDaemon(data, $"{Root}/{file}", cancellationToken));
                break;
            case var program when program.StartsWith("bin/", StringComparison.Ordinal):
                Programs[file] = ProgramFile.Read(data, withVersions: file == "bin/kubelet");
                break;
            case var addOn when addOn.StartsWith(AddOnFiles.Folder, StringComparison.Ordinal):
                AddOns.Read(file, data, length);
                break;
            case var manifest when IsCniManifest(manifest) || manifest == OldCni:
                if (_manifests++ < EntryText.Most)
                {
                    AddText();
                }

                break;
            case "Metadata" or "manifest.json" or "conf/kubeadm.yaml":
            case var unit when IsKubeletUnit(unit):
                AddText();
                break;
        }

        void AddText()
        {
            if (EntryText.Read(data, length) is { } text)
            {
                _texts[file] = text;
            }
        }
    }

    /// <summary>Names the inner archive in the error if its reader fails.</summary>
    private static T Within<T>(string file, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (PackageProblemException.IsBadContent(e) || e is EndOfStreamException)
        {
            throw new PackageProblemException(PackageFileMessages.InnerFileDamaged(Root, file));
        }
    }

    /// <summary>True for kubelet's unit, its drop-ins, and the files from which they take arguments.</summary>
    public static bool IsKubeletUnit(string file) =>
        file
            is "conf/kubelet.service"
                or "conf/10-kubeadm.conf"
                or "conf/kubeadm-flags.env"
                or "conf/kubelet.env"
                or "conf/sysconfig/kubelet"
                or "conf/default/kubelet"
        || (file.StartsWith("conf/kubelet.service.d/", StringComparison.Ordinal) && file.EndsWith(".conf", StringComparison.Ordinal));
}
