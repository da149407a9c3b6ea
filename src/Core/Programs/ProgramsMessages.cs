using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Programs;

/// <summary>The sentences of the check by a package's programs.</summary>
internal static class ProgramsMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ProgramsMessages));

    public static Message AskKubeadm => Texts.Get();
    public static Message AskKubelet => Texts.Get();
    public static Message AskImage => Texts.Get();
    public static Message KubeadmInput => Texts.Get();
    public static Message ImageInput => Texts.Get();
    public static Message Flags => Texts.Get();
    public static Message File => Texts.Get();
    public static Message Image => Texts.Get();
    public static Message Images => Texts.Get();
    public static Message DoesNotFit => Texts.Get();

    public static Message Fits(KubernetesVersion version) => Texts.Get([version]);

    public static Message Rejects(string program, KubernetesVersion version, string source, string error) =>
        Texts.Get([program, version, source, error.TrimEnd('.')]);

    public static Message NotAsked(Question question, string error) => Texts.Get([question.Source, question.Program, error]);

    public static Message ImageNames => Texts.Get();
    public static Message PullImages => Texts.Get();

    public static Message ImagesMissing(IEnumerable<string> images) => Texts.Get([images]);

    public static Message ImagesDownloaded(IEnumerable<string> images) => Texts.Get([images]);

    public static Message CorrectRequest => Texts.Get();
    public static Message CorrectCluster => Texts.Get();
    public static Message CorrectBeforeJoin => Texts.Get();
}
