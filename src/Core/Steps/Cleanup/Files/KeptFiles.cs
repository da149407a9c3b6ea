using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Says in a deployment's result what cleaning has set aside or left on a host, and how to delete it.</summary>
internal static class KeptFiles
{
    private const string Purge = "/var/lib/clusterpanel-kept/purge";
    private const int MaxNamed = 6;
    private const int MaxPathLength = 200;

    private static readonly ReadCommand List = new("kept");

    public static PlannedCommand Plan => List.Plan(CleanupMessages.ListKept, ShellScript.Text("list-kept", ("PURGE", Purge)), minutes: 10);

    /// <summary>For a host that leaves. Its volumes stay too, but no longer belong to a cluster.</summary>
    public static PlannedCommand PlanWithVolumes(ClusterSpec spec)
    {
        string[] folders = [LocalPathVolumes.UsualFolder, LocalPathVolumes.FolderIn(spec)];
        var volumes = ShellScript.Text("list-volume-folders", ("FOLDERS", string.Join(' ', folders.Distinct())));
        return Plan with { Script = $"{volumes}\n{Plan.Script}" };
    }

    public static async Task ReportAsync(StepContext context)
    {
        var host = context.Target.HostName;
        context.Remark(HostAnswer.Read(host, CleanupMessages.ListKept, (await context.FetchAsync(List)).Output, o => Describe(host, o)));
    }

    /// <summary>A sentence for each kind in the output of <c>purge-kept.sh --list</c>. Null if nothing was kept.</summary>
    public static Message? Describe(string host, string output)
    {
        var lines = HostAnswer.Lines(output);
        List<Message> sentences = [.. lines["volumes"].Take(MaxNamed).Select(folder => CleanupMessages.VolumesStay(host, Shown(folder)))];
        Add("runtime", lines["runtime"], f =>
            CleanupMessages.RuntimeStays(host, string.Join(", ", f.Select(r => Path.GetFileName(r.Path))))
        );
        Add("edited", lines["edited"].Except(lines["stays"]), f => CleanupMessages.EditsStay(host, Name(f)));
        Add("aside", lines["aside"], f => CleanupMessages.FilesSetAside(host, Name(f), $"sudo sh {Purge}"));
        Add("stays", lines["stays"], f => CleanupMessages.FilesStay(host, Name(f), $"sudo sh {Purge} --all"));
        return sentences.Count > 0 ? Message.Join("\n", sentences) : null;

        void Add(string kind, IEnumerable<string> listed, Func<List<(string Path, long KiB)>, Message> sentence)
        {
            var files = listed
                .Select(l => l.Split(' ', 2))
                .Select(f => (Path: Shown(f[^1]), KiB: HostAnswer.NumberOrZero(kind, f[0], 1L << 45)));
            if (files.OrderByDescending(f => f.KiB).ThenBy(f => f.Path, StringComparer.Ordinal).ToList() is [_, ..] some)
            {
                sentences.Add(sentence(some));
            }
        }
    }

    // An odd name must not hide the other files.
    private static string Shown(string path) => path.Length <= MaxPathLength && InputText.IsPlain(path) ? path : "?";

    private static Message Name(List<(string Path, long KiB)> files)
    {
        var named = string.Join(", ", files.Take(MaxNamed).Select(f => $"{f.Path} ({Size(f.KiB)})"));
        return files.Count > MaxNamed
            ? CleanupMessages.MoreFiles(named, files.Count - MaxNamed, Size(files.Skip(MaxNamed).Sum(f => f.KiB)))
            : named;
    }

    private static string Size(long kiB) =>
        kiB < 10 << 10 ? $"{kiB} KiB"
        : kiB < 10 << 20 ? $"{kiB >> 10} MiB"
        : $"{kiB >> 20} GiB";
}
