using ClusterPanel.Core;

namespace ClusterPanel.Builder.Parts;

/// <summary>The images that the owner's manifest needs on nodes without a registry.</summary>
/// <param name="Warnings">Why its pods would ask a registry all the same.</param>
public sealed record ManifestImages(IReadOnlyList<Part> Images, IReadOnlyList<Message> Warnings)
{
    /// <summary>Name of the field in errors about the manifest.</summary>
    public const string Field = "manifest";

    /// <param name="name">The manifest's name, for errors.</param>
    /// <param name="text">The manifest.</param>
    /// <param name="more">Names of more images.</param>
    /// <exception cref="InvalidInputException">The text is no manifest, or has no image, or one that cannot be saved.</exception>
    public static ManifestImages Read(string name, string text, IEnumerable<string> more)
    {
        var uses = UsesIn(name, text).Where(u => u.IsContainer || HasTag(u.Image)).ToList();
        var all = uses.Select(u => Parse(u.Image, Field)).Concat(more.Select(image => Parse(image, "image"))).ToList();

        // The panel loads no image of Kubernetes itself, and would refuse the whole archive.
        var ofKubernetes = all.FindAll(image =>
            image.Name.StartsWith("registry.k8s.io/", StringComparison.Ordinal) && KubeadmImages.IsOneOf(image.Name)
        );
        List<Part> images = [.. all.Except(ofKubernetes).DistinctBy(image => image.Name)];
        if (images.Count == 0)
        {
            throw new InvalidInputException(Field, BuilderMessages.NoImages(name));
        }

        List<Message> warnings = [];
        Warn(uses.Where(IsAlwaysPulled).Select(u => u.Image), BuilderMessages.AlwaysPulled);
        Warn(uses.Where(u => u.Image.Contains('@')).Select(u => u.Image), BuilderMessages.PulledByDigest);
        Warn(ofKubernetes.Select(image => image.Name), BuilderMessages.OfKubernetes);
        return new(images, warnings);

        void Warn(IEnumerable<string> names, Func<IEnumerable<string>, Message> sentence)
        {
            if (names.Distinct().ToList() is [_, ..] some)
            {
                warnings.Add(sentence(some));
            }
        }
    }

    private static IReadOnlyList<PodImages.Use> UsesIn(string name, string text)
    {
        try
        {
            return PodImages.Uses(text);
        }
        catch (FormatException e)
        {
            throw new InvalidInputException(Field, BuilderMessages.ManifestInvalid(name, e.Reason));
        }
    }

    private static Part Parse(string image, string field) =>
        ImageReference.Parse(image) ?? throw new InvalidInputException(field, BuilderMessages.ImageNameInvalid(InputText.Shown(image)));

    // Outside a container, a field of that name can also hold a picture.
    private static bool HasTag(string image) => Path.GetFileName(image).Contains(':') && ImageReference.Parse(image) is not null;

    // Without a policy, that is Kubernetes' default for the tag latest.
    private static bool IsAlwaysPulled(PodImages.Use use) =>
        string.IsNullOrEmpty(use.PullPolicy) ? Parse(use.Image, Field).Version == "latest" : use.PullPolicy == "Always";
}
