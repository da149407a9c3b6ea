namespace ClusterPanel.Core.Changes;

internal static class DependentsMessages
{
    private static readonly MessageCatalog Texts = new(nameof(DependentsMessages));

    public static Message Force => Texts.Get();

    public static Message PackageOfClusters(IEnumerable<string> clusters, string version) => Texts.Get([clusters, version]);

    public static Message PackageOfBuilds(IEnumerable<Message> builds) => Texts.Get([builds]);

    public static Message LastBackup(IEnumerable<string> clusters) => Texts.Get([clusters]);

    public static Message BackupOfDeployment(Message deployment) => Texts.Get([deployment]);

    public static Message FileNotDeleted(string file) => Texts.Get([file]);

    public static Message BackupFileMissing(string file) => Texts.Get([file]);

    public static Message TargetHasLastBackups(string target, IEnumerable<string> clusters) => Texts.Get([target, clusters]);

    public static Message TargetHasBackups(string target, IEnumerable<string> clusters) => Texts.Get([target, clusters]);

    public static Message TargetCutsOff(IEnumerable<string> clusters, int count, string file, Message place) =>
        Texts.Get([clusters, count, file, place]);

    public static Message TargetUnreachable(IEnumerable<string> clusters, Message reason) => Texts.Get([clusters, reason]);

    public static Message ArchivesMissing(IEnumerable<string> images, Message nodes) => Texts.Get([images, nodes]);

    public static Message ReadImageUsers => Texts.Get();

    public static Message ImageInUse(IEnumerable<string> images, IEnumerable<string> workloads, int count) =>
        Texts.Get([images, workloads, count]);
}
