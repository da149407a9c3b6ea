using System.Collections.Concurrent;
using System.Formats.Tar;
using System.Text;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>Streams a snapshot of a master's etcd to the backup target, with the keys and settings that a restore needs.</summary>
internal sealed class SaveBackup : IStep<BackupRequest>
{
    private const string Name = "backup";
    private const string Snapshot = $"{HostDirectories.Root}/snapshots/{Name}.db";
    private const int MaxRounds = 5;
    private const long LargestSnapshot = 64L << 30;

    private static readonly ChangeCommand Save = new("snapshot");
    private static readonly ReadCommand<long> Size = new("size", line => HostAnswer.Number(Snapshot, line, 1, LargestSnapshot));
    private static readonly ReadCommand ReadManifest = new("manifest");
    private static readonly ReadCommand ReadFiles = new("files");
    private static readonly ReadCommand ReadPart = new("part");
    private static readonly ReadCommand<long> ReadJoin = new("joined", line => HostAnswer.Number("joined", line, 0, long.MaxValue));
    private static readonly ChangeCommand Remove = new("remove");

    public string Key => "save-backup";

    public Message Title => BackupStepMessages.SaveBackupTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.BackUp;

    public StepImpact Impact => StepImpact.Prepares;

    public BackupRequest DefaultArguments(PlanInput input) => new(BackupOrigin.Requested, input.Spec);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, BackupRequest arguments) =>
        [
            Save.Plan(
                BackupStepMessages.SaveSnapshot,
                ShellScript.Text("save-backup-snapshot", ("SNAPSHOT", EtcdText.Snapshot(Name))),
                EtcdCommands.SnapshotMinutes
            ),
            Size.Plan(BackupStepMessages.ReadSize, $"wc -c < {Snapshot}"),
            ReadManifest.Plan(FileMessages.ReadEncryption, EncryptionManifest.Script),
            ReadFiles.Plan(BackupStepMessages.ReadMasterFiles, ShellScript.Text("pack-master-files"), input: BackupStepMessages.NamedPaths),
            ReadJoin.Plan(BackupStepMessages.ReadJoins, JoinedAt(input.Spec)),
            ReadPart.Plan(
                BackupStepMessages.ReadSnapshot,
                $"read -r part; dd if={Snapshot} bs={StreamTransfer.PartSize} skip=\"$part\" count=1",
                SnapshotFile.PartMinutes,
                BackupStepMessages.NumberOfPart
            ),
            Remove.Plan(BackupStepMessages.RemoveSnapshot, $"rm -f {Snapshot}"),
        ];

    public async Task RunAsync(StepContext context)
    {
        if (await context.Backups.FindAsync(context.DeploymentId, context.Stopped) is not { } backup)
        {
            var takenAt = context.Time.GetUtcNow();
            await context.ChangeAsync(Save);
            try
            {
                backup = await SnapshotFile.ExplainAsync(context, BackupStepMessages.StoreBackup, () => StoreAsync(context, takenAt));
            }
            catch (BackupFailedException)
            {
                await context.ChangeAsync(Remove);
                throw;
            }
        }

        await context.ChangeAsync(Remove);
        await context.SayAsync(BackupStepMessages.BackupStored(backup.FileName, backup.Size / (1024.0 * 1024)));
    }

    /// <summary>A script that prints when its host has become a node.</summary>
    public static string JoinedAt(ClusterSpec spec) => ShellScript.Text(spec.Adopted is null ? "joined-at" : "ca-written-at");

    public Task AfterStopAsync(StepContext context) => context.ChangeAsync(Remove);

    private static async Task<Backup> StoreAsync(StepContext context, DateTimeOffset takenAt)
    {
        var ((origin, spec), host) = (context.Arguments<BackupRequest>(), context.Target.HostName);
        var encryption = EncryptionSettings.PathIn(EncryptionManifest.Parse(host, (await context.FetchAsync(ReadManifest)).Output));
        var files = await FetchFilesAsync(context, spec, encryption);
        foreach (var secret in spec.Secrets())
        {
            files[BackupArchive.NameOf(secret)] = await context.OpenAsync(secret);
        }

        var hosts = (await context.ListHostsAsync()).Where(h => spec.Holds(h.Id)).Select(BackupHost.Of);
        var manifest = new BackupManifest(context.DeploymentId, context.Input.ClusterId, takenAt, spec, [.. hosts])
        {
            EncryptionFile = encryption,
            Joins = context.HasCommand(ReadJoin) ? await ReadJoinsAsync(context, spec) : null,
        };
        var archive = new BackupArchive(manifest, files);
        await ClusterCa.CheckAsync(context, context.Target, HostAnswer.Read(host, "/etc/kubernetes/pki", () => PkiOf(archive)));
        var backup = new Backup(manifest.Id, manifest.ClusterId, spec.Name, origin)
        {
            TakenAt = takenAt,
            Version = spec.Version,
            ImageArchives = spec.Images?.Select(i => i.Piece).Distinct().ToList(),
        };
        await using var snapshot = context.Transfer.Receive(ReadPart, await context.ReadAsync(Size));
        return await context.Backups.SaveAsync(
            backup,
            BackupArchive.Extension,
            to =>
            {
                archive.Write(to, snapshot);
                return Task.CompletedTask;
            },
            context.Stopped
        );
    }

    // The manifests name files, and these can name others.
    private static async Task<Dictionary<string, byte[]>> FetchFilesAsync(StepContext context, ClusterSpec spec, string? encryption)
    {
        List<string> paths = [encryption ?? ""];
        for (var round = 1; ; round++)
        {
            var tar = (await context.FetchAsync(ReadFiles, input: Encoding.UTF8.GetBytes(string.Join('\n', paths) + "\n"))).RawOutput;
            var files = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes", () => Unpack(tar));
            var more = new MasterInBackup(files).Wanted(spec, context.Target).Except(paths).ToList();
            if (more.Count == 0 || round == MaxRounds)
            {
                return files;
            }

            paths.AddRange(more);
        }
    }

    // tar stores a file that has two paths as a link the second time.
    private static Dictionary<string, byte[]> Unpack(ReadOnlyMemory<byte> tar)
    {
        Dictionary<string, byte[]> files = [];
        foreach (var (entry, data) in HostArchive.Read(tar).Where(e => !e.Entry.Name.Split('/').Contains("..")))
        {
            var content = entry.EntryType switch
            {
                TarEntryType.RegularFile or TarEntryType.V7RegularFile => data,
                TarEntryType.HardLink => files.GetValueOrDefault(BackupArchive.NameOnMaster(entry.LinkName)),
                _ => null,
            };
            _ = content is not null && files.TryAdd(BackupArchive.NameOnMaster(entry.Name), content);
        }

        return files;
    }

    private static async Task<IReadOnlyDictionary<string, long>> ReadJoinsAsync(StepContext context, ClusterSpec spec)
    {
        var joins = new ConcurrentDictionary<string, long>();
        await Parallel.ForEachAsync(
            spec.Members,
            new ParallelOptions { MaxDegreeOfParallelism = 50, CancellationToken = context.Stopped },
            async (node, _) =>
            {
                try
                {
                    joins[node.NodeName] = await context.ReadAsync(ReadJoin, node);
                }
                catch (HostException)
                {
                    // A node that is off must not prevent a backup.
                }
            }
        );
        return joins;
    }

    /// <summary>The CAs and the service account keys, as a joining master gets them.</summary>
    /// <exception cref="KeyNotFoundException">One is missing.</exception>
    public static byte[] PkiOf(BackupArchive archive)
    {
        var pki = new FileArchive();
        foreach (var name in JoinMaterial.PkiFiles)
        {
            pki[name] = archive.OnMaster($"/etc/kubernetes/pki/{name}") ?? throw new KeyNotFoundException(name);
        }

        return pki.ToTar();
    }
}
