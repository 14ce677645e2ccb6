# The fields of entries as people say them; wording/fields.rs explains the names.

label-about = About
label-accessibility = Accessibility
label-adoption-dates = Course
label-adoption-provider = Provider
label-ags = Area
label-area_km2 = Area
label-asset-costs = Publisher's prices
label-audience = For
label-authority = Stated
label-call = Applications
label-channels = Available
label-class = Level
label-competences = Competences
label-confirmed_on = Confirmed on
label-connection = Connection
label-costs = Costs
label-course = Course
label-days_each = Extent
label-effort_days = Introduction
label-ended_reason = Ended
label-evaluation-lessons = Lessons
label-export_url = Open data
label-feedback-audience = Asked were
label-fees = Fees
label-licence = Licence
label-limitations = Limits
label-maintenance = Maintenance
label-matched = Helped by
label-material = Material
label-need = Wanted
label-nodes = Nodes
label-operating_model = Operation
label-operating_models = Operation
label-outcome = Outcome
label-participants = Attendance
label-participation-audience = Asked are
label-position = Position
label-privacy = Privacy
label-processing_days = Processing
label-programmes = Programmes
label-provider = Provided by
label-publisher = Id
label-question = Question
label-ratings = Ratings
label-recommendation = Conclusion
label-regions = Regions
label-reply_to = Reply to
label-requirements = Requirements
label-responses = Response
label-rural_only = Applies
label-rural_type = Type of area
label-scores = Scores
label-software = Technology
label-source = Source
label-target = For
label-terms = Funding
label-text = Text
label-type = Type
label-uses = Runs on

approval-masculine = approved by the { $body } on { $day }
approval-feminine = approved by the { $body } on { $day }
approval-other = approved on { $day } ({ $body })
language-name =
    { $tag ->
        [de] German
        [en] English
        [fr] French
        [it] Italian
        [nl] Dutch
        [pl] Polish
       *[other] { $tag }
    }
platform-name =
    { $tag ->
        [web] web browsers
        [android] Android
        [ios] iOS
        [linux] Linux
        [mac] macOS
        [windows] Windows
       *[other] “{ $tag }”
    }

phrase-area_km2 = { $value } km²
phrase-costs-what = for { $value }
phrase-costs-year = as of { $value }
phrase-course-hours =
    { $value } { $raw ->
        [one] hour
       *[other] hours
    }
phrase-course-languages = in { $value }
phrase-channels-url = at { $value }
phrase-dates-on = on { $value }
phrase-dates-capacity =
    { $value } { $raw ->
        [one] place
       *[other] places
    }
phrase-dates-url = register at { $value }
phrase-days_each =
    { $value } { $raw ->
        [one] day
       *[other] days
    } for each place
phrase-duties-transfer = transferability { $value }
phrase-duties-open_source = open source { $value }
phrase-effort_days =
    { $value } { $raw ->
        [one] person day
       *[other] person days
    }
phrase-maintenance-by = by { $value }
phrase-maintenance-until = until { $value }
phrase-metrics-baseline = { $value } at first
phrase-metrics-actual = { $value } in the end
phrase-metrics-target = aiming at { $value }
phrase-metrics-as_of = as of { $value }
phrase-nodes-addresses = reachable at { $value }
phrase-nodes-storage_gib = with { $value } GiB for others' files
phrase-nuts3-version = version of { $value }
phrase-participants =
    { $value } { $raw ->
        [one] person
       *[other] people
    }
phrase-population-date = on { $value }
phrase-position-lat = { $value }° north
phrase-position-lon = { $value }° east
phrase-processing_days =
    { $raw ->
        [0] on the same day
        [one] within a day
       *[other] within { $value } days
    }
phrase-product-vendor = by { $value }
phrase-programmes-programme = in { $value }
phrase-responses = { $value } answers
phrase-rural_only =
    { $raw ->
        [true] only
       *[false] not only
    } to rural areas
phrase-software-platforms = available for { $value }
phrase-software-categories = in the field of { $value }
phrase-software-scopes = for { $value }
phrase-software-languages = in { $value }
phrase-software-localisation_ready =
    { $raw ->
        [true] ready
       *[false] not ready
    } for further languages
phrase-software-depends_on = needs { $value }
phrase-terms-max_eur = up to { $value }
phrase-terms-max_months =
    for at most { $value } { $raw ->
        [one] month
       *[other] months
    }
phrase-terms-projects =
    { $raw ->
        [one] one project
       *[other] { $value } projects
    }
phrase-terms-total_eur = { $value } altogether
phrase-terms-own_share_percent = { $value }% own share

spoken-accessibility-full = fully accessible
spoken-accessibility-partial = partly accessible
spoken-accessibility-none = not accessible
spoken-authority-funder = by the funder itself
spoken-authority-notice = as a notice, not by the funder itself
spoken-channel-online = online
spoken-channel-app = by app
spoken-channel-phone = by phone
spoken-channel-letter = by post
spoken-channel-mail = by e-mail
spoken-channel-terminal = at a kiosk
spoken-cost-basis-per-year = a year
spoken-cost-confidence-actual = { sureness-settled }
spoken-cost-confidence-offer = { sureness-offer }
spoken-cost-confidence-estimate = { sureness-estimated }
spoken-course-format-on-site = on site
spoken-course-format-self-paced = self-paced
spoken-course-format-blended = partly on site, partly online
spoken-duty-none = is not required
spoken-duty-recommended = is recommended
spoken-duty-required = is required
spoken-duty-unknown = is unclear
spoken-ended-reason-cost = because of the costs
spoken-ended-reason-technology = for technical reasons
spoken-ended-reason-staff = for reasons of staff
spoken-ended-reason-demand = for lack of demand
spoken-ended-reason-replaced = in favour of another solution
spoken-ended-reason-programme-ended = when the funding ended
spoken-ended-reason-legal = for legal reasons
spoken-ended-reason-recall = because of a recall
spoken-ended-reason-other = for other reasons
spoken-level-county = county
spoken-maintenance-internal = by the county
spoken-maintenance-contract = by a contractor
spoken-maintenance-community = by its community
spoken-maintenance-maker = by its maker
spoken-maintenance-none = not maintained
spoken-operating-model-self-hosted = in-house
spoken-operating-model-it-provider = at a municipal IT provider
spoken-operating-model-joint = at the publishing county
spoken-operating-model-saas = at a company
spoken-operating-model-efa = as an EfA service
spoken-privacy-none = processes no personal data
spoken-privacy-personal = processes personal data
spoken-privacy-special = processes special categories of data (Art. 9 GDPR)
spoken-recommendation-rollout = rollout recommended
spoken-recommendation-adapt = changes recommended
spoken-recommendation-stop = stopping recommended
spoken-stage-operation = in operation
spoken-state-operation = in operation
spoken-state-development = in development
spoken-state-trial = on trial
